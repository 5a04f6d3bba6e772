import Foundation
import XCTest

/// A command's writes succeed, or the command says why not.
final class WritingProcessTests: ProcessTestCase {
    private let record = "\(repository)/Tests/Project/Compatibility/record.jsonl"

    private func shell(_ script: String, _ status: Int32, _ text: String = "", line: UInt = #line) throws {
        try expect(["bash", "-c", script, labs, record], status, text, line: line)
    }

    func testAnEmptyWordIsWrongUsage() throws {
        // Without the check, each of these commands fails in another way, and writes nothing.
        try expect(labs: "merge", [(["Missing", "--to", ""], 2, "the value of --to is empty")])
        try expect(labs: "replay", [([""], 2, "an argument of labs replay is empty")])
        try expect(labs: "replay", [([record, "--seed", ""], 2, "the value of --seed is empty")])
        try expect(labs: "report", [(["Missing", "--kit", ""], 2, "the value of --kit is empty")])
    }

    func testAFailedWriteToStandardOutputFailsTheCommand() throws {
        try shell(#""$0" replay "$1" >/dev/full"#, 2, "the standard output can't be written")
        try shell(#""$0" help >/dev/full"#, 2, "the standard output can't be written")
    }

    func testAFullOrClosedStandardErrorKeepsTheStatus() throws {
        try shell(#""$0" no-such-command 2>/dev/full"#, 2)
        try shell(#""$0" check missing.edn 2>&-"#, 2)
    }

    func testAClosedStandardOutputFailsTheCommand() throws {
        try shell(#""$0" replay "$1" <&- >&-"#, 2, "the standard output can't be written")
    }

    func testAPageReplacesNoOtherKindOfFile() throws {
        try shell(#"echo '{}' >a.edn && "$0" check --html a.edn "$1""#, 2, "not a page")
        try shell(#""$0" replay "$1" --html a.edn"#, 2, "not a page")
        XCTAssertEqual(try contents(of: "a.edn"), "{}\n")
    }

    func testAReplacedFileKeepsItsModeAndAStreamKeepsItsText() throws {
        try shell(#"touch a && chmod 640 a && "$0" replay "$1" --html a && stat -c 'mode %a' a"#, 0, "mode 640")
        try shell(#"ln -s new link && "$0" replay "$1" --html link && test -L link && test -s new"#, 0)
        try shell(#"echo before >log && "$0" replay "$1" --html /dev/stdout >>log && echo after >>log"#, 0)
        for text in ["before", "</html>", "after"] { try expect(file: "log", contains: text) }
    }

    func testAFileIsReplacedWholeOrNotAtAll() throws {
        try write("old", to: "run.html")
        try shell(#"trap '' XFSZ; ulimit -f 4; "$0" replay "$1" --html run.html"#, 2, "run.html can't be written")
        XCTAssertEqual(try contents(of: "run.html"), "old")
        try shell(#"ln -s run.html link.html && "$0" replay "$1" --html link.html && test -L link.html"#, 0)
        try expect(file: "run.html", contains: "</html>")
        try shell(#""$0" replay "$1" --html /dev/stdout | cat"#, 0, "</html>")
        try shell(#""$0" replay "$1" --html /dev/full"#, 2, "the disk is full")
    }
}
