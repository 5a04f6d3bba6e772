import Experiments
import Foundation
import KitSupport
import XCTest

/// A run that is made in addition to the usual seeds, or instead of them.
struct Pin: Sendable {
    let seed: UInt64
    /// Nil if the seed makes all choices.
    let saved: (file: String, run: RunFile)?

    init(seed: UInt64) {
        self.seed = seed
        saved = nil
    }

    init(_ run: RunFile, at path: String) {
        seed = run.seedNumber
        saved = (path, run)
    }

    /// Reads the saved run that a test names.
    /// - Parameter source: the test's own file. A relative path starts at the top of its package.
    init(run path: String, of test: String, in source: String) throws {
        var folder: URL = URL(fileURLWithPath: source).deletingLastPathComponent()
        while folder.path.count > 1, access(folder.path + "/Package.swift", F_OK) != 0 {
            folder.deleteLastPathComponent()
        }
        let isHere: Bool = folder.path == FileManager.default.currentDirectoryPath || folder.path.count <= 1
        let file: String = path.hasPrefix("/") || isHere ? path : "\(folder.path)/\(path)"
        let run: RunFile = try RunFile(contentsOf: file)
        guard run.test == test else {
            throw Problem(
                "\(path) is a run of \(run.test). If you have renamed the test, set \"test\" in that file to \(test).")
        }
        self.init(run, at: file)
    }
}

extension LabTestCase {
    /// Makes the test also run a seed, before its usual ones. Call it before the scenario.
    /// - Parameter seed: the number after `LAB_SEED=` in a report.
    public func pin(seed: UInt64) {
        pins.append(Pin(seed: seed))
        expectScenario()
    }

    /// Makes the test also replay a saved run, before its usual seeds. Call it before the scenario.
    /// - Parameters:
    ///   - path: a file that `LAB_SHRINK=1` has saved, from the top of the package.
    ///   - file: the test's own file. Omit this argument.
    public func pin(run path: String, file: StaticString = #filePath) {
        do { pins.append(try Pin(run: path, of: SelectedTests.name(of: self), in: "\(file)")) } catch {
            mistakeInPins = mistakeInPins ?? .mistake("\(error)", in: "pin(run:)")
        }
        expectScenario()
    }

    /// A pin without a scenario after it would do nothing, and the test would pass.
    private func expectScenario() {
        nonisolated(unsafe) let test: LabTestCase = self
        addTeardownBlock { @Sendable in
            guard !test.pins.isEmpty || test.mistakeInPins != nil else { return }
            (test.pins, test.mistakeInPins) = ([], nil)
            guard test.testRun?.hasBeenSkipped != true, test.testRun?.totalFailureCount ?? 0 == 0 else { return }
            XCTFail("the test calls pin after its last scenario, so nothing is pinned. Call pin before simulate.")
        }
    }
}
