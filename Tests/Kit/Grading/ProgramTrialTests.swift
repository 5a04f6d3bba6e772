import CourseFile
import Foundation
import XCTest

@testable import Grading

/// The check that `labs pack` makes of a program.
final class ProgramTrialTests: FolderTestCase {
    private let answer = #"read -r event; echo '{"effect":"log","text":"hello"}'; echo '{"effect":"done"}'"#

    private func outcome(of form: Form, _ files: [String: String]) throws -> String {
        let submission = Submission(of: form, files: files.mapValues { Data($0.utf8) })
        guard let trial = try ProgramTrial(of: submission, for: DueParts()) else { return "no program" }
        return try trial.fault(without: folder, goBuilder: { "" }, isGivenUp: { false }).map { "\($0)" } ?? "ready"
    }

    private func outcome(ofScript script: String, build: String? = nil) throws -> String {
        var form = Form.Custom(name: "shell")
        (form.build, form.run, form.tools) = (build, "sh main.sh", ["/nowhere/on/this/machine"])
        return try outcome(of: .custom(form), ["main.sh": script])
    }

    private func assert(_ outcome: String, has text: String, line: UInt = #line) {
        XCTAssert(outcome.contains(text), outcome, line: line)
    }

    func testProgramMustAnswerItsFirstEvent() throws {
        XCTAssertEqual(try outcome(ofScript: answer), "ready")
        assert(try outcome(ofScript: "exit 0"), has: "ended with status 0")
        assert(try outcome(ofScript: "echo starting; " + answer), has: "no effect to its standard output: starting")
        assert(try outcome(ofScript: #"echo '{"effect":"abort","text":"panicked"}'"#), has: "failed: panicked")
    }

    func testProgramThatWaitsForTheEndOfItsInputFails() throws {
        let confinement = Confinement(root: "", folder: folder, user: 0, path: "/usr/bin:/bin")
        let step = FirstStep(command: "tail -n 1", confinement: confinement, isConfined: true, seconds: 1)
        assert("\(try step.outcome { false })", has: "wrote no done within 1 s")
    }

    func testOnlyAFailureThatIsNotJudgedCountsAtAProbe() throws {
        let confinement = Confinement(root: "", folder: folder, user: 0, path: "/usr/bin:/bin")
        func outcome(abortingAs kind: String) throws -> String {
            let abort = #"{"effect":"abort","kind":"\#(kind)","text":"got '$probe'.","advice":"Fix it."}"#
            try put("main.sh", "\(answer); read -r probe; echo '\(abort)'")
            let step = FirstStep(command: "sh main.sh", confinement: confinement, isConfined: true, probes: ["this"])
            return "\(try step.outcome { false })"
        }
        XCTAssertEqual(try outcome(abortingAs: "notJudged"), #"notJudged(lines: ["a server got this.", "Fix it."])"#)
        XCTAssertEqual(try outcome(abortingAs: "crashed"), "ready")
    }

    func testProgramHasOnlyWhatItHasInGrading() throws {
        try XCTSkipIf(Landlock.version == 0, "this machine has no Landlock")
        try put("config.json", "1\n")
        assert(try outcome(ofScript: "read -r size <\(folder)/config.json || exit; " + answer), has: "config.json")
        assert(try outcome(ofScript: "echo >debug.log || exit; " + answer), has: "Read-only file system")
    }

    func testBuildHasAnEmptyHomeAndNoneOfTheUsersVariables() throws {
        setenv("GOMODCACHE", folder, 1)
        defer { unsetenv("GOMODCACHE") }
        let isClean = #"test -z "$GOMODCACHE$(ls -A "$HOME")""#
        XCTAssertEqual(try outcome(ofScript: answer, build: isClean), "ready")
        assert(try outcome(ofScript: answer, build: "echo 'error: no luck'; false"), has: "doesNotBuild")
    }

    func testMissingToolIsNoFaultOfTheProgram() {
        XCTAssertThrowsError(try outcome(ofScript: answer, build: "no-such-compiler main.sh")) {
            assert("\($0)", has: "it needs no-such-compiler")
        }
    }

    func testPythonHasNoInstalledPackageAndCompilesItsHelpers() throws {
        try require("python3")
        try put("site/installed.py", "")
        setenv("PYTHONPATH", "\(folder)/site", 1)
        defer { unsetenv("PYTHONPATH") }
        let files = ["quorum.py": "", "helper.py": "def f(:"]
        for (module, error) in [("installed", "No module named"), ("helper", "SyntaxError")] {
            assert(try outcome(of: .python, files.merging(["raft.py": "import \(module)"]) { $1 }), has: error)
        }
    }
}
