import Foundation
import XCTest

/// Runs a test of this bundle in a child process, to test behavior that exits or that differs between processes.
///
/// Such a test starts with `try ChildProcess.skipUnlessChild()`.
enum ChildProcess {
    private static let childVariable = "QUORUM_CHILD_PROCESS"

    struct ExitResult {
        let status: Int32
        let text: String
    }

    static func skipUnlessChild() throws {
        guard ProcessInfo.processInfo.environment[childVariable] != nil else {
            throw XCTSkip("runs in a process that another test starts")
        }
    }

    /// - Parameters:
    ///   - test: `SomeClass/testSomething` in this target.
    ///   - environment: values to set; nil removes one.
    static func run(_ test: String, environment changes: [String: String?] = [:]) throws -> ExitResult {
        var environment = ProcessInfo.processInfo.environment
        environment[childVariable] = "1"
        for (name, value) in changes { environment[name] = value }
        let process = Process()
        process.executableURL = URL(fileURLWithPath: CommandLine.arguments[0])
        process.arguments = ["SimulationTests.\(test)"]
        process.environment = environment
        let pipe = Pipe()
        process.standardOutput = pipe
        process.standardError = pipe
        try process.run()
        let data = pipe.fileHandleForReading.readDataToEndOfFile()
        process.waitUntilExit()
        return ExitResult(status: process.terminationStatus, text: String(decoding: data, as: UTF8.self))
    }
}
