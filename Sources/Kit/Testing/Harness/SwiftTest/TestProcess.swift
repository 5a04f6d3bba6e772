import CPlatform
import Foundation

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
            filter = arguments.first?.components(separatedBy: ",") ?? []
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
}
