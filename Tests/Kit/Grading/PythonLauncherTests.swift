import Foundation
import XCTest

@testable import Grading
@testable import Spawning

/// A copy of the launcher must behave like a new interpreter, and be confined like one.
final class PythonLauncherTests: FolderTestCase {
    /// A script whose path has a slash is started by the shell.
    private let (copied, ordinary) = ("main.py", "./main.py")

    override func setUpWithError() throws {
        try super.setUpWithError()
        try XCTSkipIf(Landlock.version == 0, "this machine has no Landlock")
        try XCTSkipUnless(FileManager.default.fileExists(atPath: "/usr/bin/python3"), "python3 is not installed")
        try put("secret", "secret\n")
    }

    private func run(_ script: String) throws -> Tool.Output {
        var confinement = Confinement(root: "", folder: "\(folder)/own", user: 0, path: "/usr/bin:/bin")
        confinement.landlockVersion = Landlock.version
        confinement.readable = Landlock.paths(covering: ["/bin", "/etc", "/lib", "/lib64", "/usr"], without: [])
        return try Tool.run(
            ["/bin/sh", "-c", "exec python3 -S \(script)"], environment: confinement.programEnvironment,
            confinement: confinement)
    }

    func testACopyIsConfined() throws {
        try put(
            "own/main.py",
            """
            import sys
            print("ctypes" in sys.modules)
            import _socket, os, resource, signal, threading
            actions = [
                "os.fork() or os._exit(0)", "_socket.socketpair()", "open('../secret')", "open('/dev/null', 'w')",
                "os.kill(os.getppid(), 0)", "resource.prlimit(os.getppid(), 0)", "resource.prlimit(os.getpid(), 0)",
                "threading.Thread().start()", "open('main.py').close()",
            ] + [f"os.fstat({number})" for number in range(2, 64)]
            for action in actions:
                try:
                    eval(action)
                    print(action)
                except OSError:
                    pass
            print(__name__, sys.argv[1:], os.path.samefile(sys.path[0], "."), hash("a"))
            """)
        let (copy, new) = (try run(copied).output, try run(ordinary).output)
        let allowed = "resource.prlimit(os.getpid(), 0)\nthreading.Thread().start()\nopen('main.py').close()"
        XCTAssert(copy.hasPrefix("True\n\(allowed)\nos.fstat(2)\n__main__ [] True"), copy)
        XCTAssertEqual("False" + copy.dropFirst("True".count), new)
    }

    func testACopyKeepsNothingOfAnEarlierOne() throws {
        try put("own/main.py", "import json\nprint(hasattr(json, 'mark'))\njson.mark = 1\nraise SystemExit(7)\n")
        for _ in 0..<2 {
            let ran = try run(copied)
            XCTAssertEqual(ran.output, "False\n")
            XCTAssertEqual(ran.ending, .status(7))
        }
    }

    func testATracebackHasOnlyTheProgramsLines() throws {
        try put("own/main.py", "def fail():\n    raise ValueError('wrong')\nfail()\n")
        let (copy, new) = (try run(copied), try run(ordinary))
        XCTAssertEqual(copy.output, new.output.replacingOccurrences(of: "/./", with: "/"))
        XCTAssertEqual(copy.ending, .status(1))
    }

    func testAProgramsOwnModuleReplacesAStandardOneAndIsConfined() throws {
        try put("own/copy.py", "import os\ntry:\n    os.fork()\nexcept OSError:\n    print('own and confined')\n")
        try put("own/main.py", "import copy\n")
        XCTAssertEqual(try run(copied).output, "own and confined\n")
    }

    func testAFolderIsNoScript() throws {
        try put("own/app/__main__.py", "print('started')\n")
        XCTAssertEqual(try run("app").output, "started\n")
    }

    func testOnlyPlainWordsSkipTheShell() {
        func words(_ script: String) -> [String]? { ChildProcess.plainWords(of: ["/bin/sh", "-c", script]) }
        XCTAssertEqual(words("exec  ./a.out -v 1"), ["./a.out", "-v", "1"])
        for script in ["exec", "./a.out x", "exec ./a $HOME", "exec ./a 'b c'", "exec ./a *", "exec ./a\n./b"] {
            XCTAssertNil(words(script), script)
        }
    }
}
