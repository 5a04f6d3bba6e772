import Experiments
import Foundation
import KitSupport

/// The list of tests that `swift test` asks for before it runs any.
enum TestListing {
    private struct Suite: Encodable {
        let name: String
        var tests: [Suite]?
    }

    /// Answers `swift test --parallel` without the extra tests that will not run, and exits. SwiftPM would report each
    /// of them as passed, because it sees only the status of their processes. Does nothing in any other process.
    static let answerIfAsked: Void = {
        guard SelectedTests.filter == ["--dump-tests-json"] else { return }
        LabEnvironment.demand(checkReplay)
        guard let selected = ParallelRun(command: ParentProcess.command, among: SelectedTests.all)?.tests else {
            return
        }
        let dropped: [String] = selected.filter { ExtraTests.isDropped($0, from: selected) }
        guard !dropped.isEmpty else { return }
        var classes: [Suite] = []
        for test in SelectedTests.all where !dropped.contains(test) {
            let owner: String = String(test.prefix { $0 != "/" })
            if classes.last?.name != owner { classes.append(Suite(name: owner, tests: [])) }
            classes[classes.count - 1].tests?.append(Suite(name: String(TestName(test).method)))
        }
        print(CrashNote.line(Suite(name: "All tests", tests: [Suite(name: "debug.xctest", tests: classes)])))
        exit(0)
    }()

    /// If a filter matches no test, `swift test` runs nothing and succeeds. So this is the last chance to object.
    private static func checkReplay() throws {
        guard let path = ProcessInfo.processInfo.environment["LAB_REPLAY"], !path.isEmpty else { return }
        let test: String = try RunFile(contentsOf: path).test
        // Each module can have a test program of its own, which knows nothing of the others.
        let module: Substring = test.prefix { $0 != "." }
        if SelectedTests.all.contains(where: { $0.hasPrefix(module + ".") }), !SelectedTests.all.contains(test) {
            throw Problem(
                "\(path) is a run of \(test), which does not exist. "
                    + "If you have renamed the test, change \"test\" in that file.")
        }
        if SwiftTestCommand(ParentProcess.command)?.selects(test) == false {
            throw Problem("\(path) is a run of \(test), which was not among these tests. Change the filter.")
        }
    }
}
