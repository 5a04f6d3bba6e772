import CPlatform
import Foundation
import KitSupport

/// How this test process was started, and so how to start another.
///
/// On Linux the tests are a program: `PROGRAM A.B/c,D.E/f`. On macOS they are a bundle that another program loads:
/// `xctest -XCTest A.B/c,D.E/f BUNDLE`.
struct TestProcess: Equatable {
    static let current: TestProcess = {
        let path = quorum_copy_program_path(CommandLine.arguments[0])
        defer { free(path) }
        return TestProcess(program: path.map { String(cString: $0) }, arguments: CommandLine.arguments.dropFirst())
    }()

    /// Nil if no other process can be started: the path is unknown, or Xcode selects the tests.
    let program: String?
    /// Nil if the program holds the tests itself.
    let bundle: String?
    /// The tests and classes that the command line names; empty if all tests run.
    let filter: [String]

    init(program: String?, arguments: ArraySlice<String>) {
        guard program?.hasSuffix("/xctest") == true else {
            self.program = program
            bundle = nil
            // XCTest ignores this option, which SwiftPM may pass.
            let skipped: Int = arguments.first == "--testing-library" ? 2 : 0
            let names: String? = arguments.dropFirst(skipped).first { !$0.hasPrefix("--testing-library=") }
            filter = names?.components(separatedBy: ",") ?? []
            return
        }
        bundle = arguments.last.flatMap { URL(fileURLWithPath: $0).pathExtension == "xctest" ? $0 : nil }
        self.program = bundle == nil ? nil : program
        let names = arguments.drop { $0 != "-XCTest" }.dropFirst().first ?? "All"
        filter = names == "All" ? [] : names.components(separatedBy: ",")
    }

    func arguments(running tests: [String]) -> [String] {
        let names = tests.joined(separator: ",")
        return bundle.map { ["-XCTest", names, $0] } ?? [names]
    }

    /// Runs tests in another process, which answers on standard error.
    func start(_ tests: [String], adding variables: [String: String], input: FileHandle) throws -> Subprocess {
        guard let program else { throw Problem("the test program's path is unknown.") }
        return try Subprocess(
            .graders(program), arguments: arguments(running: tests), environment: variables, input: .file(input),
            error: .pipe)
    }

    /// Only the tests' thread uses this.
    nonisolated(unsafe) private static var notes: Set<String> = []

    /// Says what is lost because one of the assumptions in README.md does not hold.
    static func noteOnce(_ text: String) {
        if notes.insert(text).inserted { writeToStandardError("note: \(text)\n") }
    }
}
