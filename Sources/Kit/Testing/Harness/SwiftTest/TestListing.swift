import Experiments
import Foundation
import KitSupport

/// The list of tests that `swift test` asks for before it runs any.
enum TestListing {
    /// Checks `LAB_REPLAY` if this process has been asked for the list. Does nothing in any other process.
    static let checkIfAsked: Void = {
        if SelectedTests.filter == ["--dump-tests-json"] { LabEnvironment.demand(checkReplay) }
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
