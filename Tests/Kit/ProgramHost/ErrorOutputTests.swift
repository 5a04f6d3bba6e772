import XCTest

@testable import ProgramHost

final class ErrorOutputTests: XCTestCase {
    /// The line that names a crash, and the lines before and after it, shortened from real output.
    private let crashes: [(before: String, cause: String, after: String)] = [
        ("", "panic: assignment to entry in nil map", "\ngoroutine 1 [running]:\nmain.main()\n\tg.go:4 +0x31"),
        ("", "fatal error: all goroutines are asleep - deadlock!", "\ngoroutine 1 [select (no cases)]:\nmain.main()"),
        ("Traceback (most recent call last):\n  File \"r.py\", line 1, in <module>", "AssertionError", ""),
        (
            "Traceback (most recent call last):\n  File \"r.py\", line 3\nKeyError: 1\n\nDuring handling of the above "
                + "exception, another exception occurred:\n\nTraceback (most recent call last):\n  File \"r.py\"",
            "Oops: two", "lines"
        ),
        ("", "Exception in thread \"main\" java.lang.StackOverflowError", "\tat J.main(J.java:1)"),
        (
            "Exception in thread \"main\" java.lang.RuntimeException: wrap\n\tat J.main(J.java:1)",
            "Caused by: java.lang.ArrayIndexOutOfBoundsException: Index 1", "\tat J.main(J.java:1)"
        ),
        ("n.js:1\nf()\n  ^\n", "Oops [Error]: bad", "    at f (n.js:1:48)\n\nNode.js v20.20.2"),
        (
            "node:assert:90\n  throw new AssertionError(obj);\n  ^\n", "AssertionError [ERR_ASSERTION]: 1 == 2",
            "    at node:internal/main/run_main_module:28:49 {\n  actual: 1,\n}\n\nNode.js v20.20.2"
        ),
        ("a line", "the last line", ""),
    ]

    func testTheLineThatNamesACrashIsFound() {
        for (before, cause, after) in crashes {
            let output = ErrorOutput(earlier: "panic: survived\n", recent: "a print\n\(before)\n\(cause)\n\(after)\n")
            XCTAssertEqual(output.cause, cause)
        }
        XCTAssertNil(ErrorOutput().cause)
        XCTAssertEqual(ErrorOutput(earlier: "panic: after done\nmain.main()\n").cause, "panic: after done")
    }

    func testAPanicInRustHasItsPlaceAndItsMessage() {
        let note = "\nnote: run with `RUST_BACKTRACE=1` environment variable to display a backtrace\n"
        XCTAssertEqual(
            ErrorOutput(recent: "\nthread 'main' (20260) panicked at r.rs:1:9:\nindex out of bounds" + note).cause,
            "panicked at r.rs:1:9: index out of bounds")
        XCTAssertEqual(
            ErrorOutput(recent: "thread 'main' panicked at 'no leader', r.rs:1:9" + note).cause,
            "panicked at 'no leader', r.rs:1:9")
    }

    func testALongBacktraceDoesNotHideItsCause() {
        let frames = String(repeating: "main.f()\n", count: 100)
        let lines = ErrorOutput(recent: frames + "panic: deep\n" + frames).lines
        XCTAssertEqual(lines, ["panic: deep"] + Array(repeating: "main.f()", count: 29) + ["(and 71 more)"])
        XCTAssertEqual(ErrorOutput(recent: frames + "end").lines, Array(repeating: "main.f()", count: 29) + ["end"])
    }
}
