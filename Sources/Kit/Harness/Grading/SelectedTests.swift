import Foundation

/// The graders that this process was asked to run.
enum SelectedTests {
    /// The path of this program.
    static let program: URL = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()

    /// The tests and classes that the command line names; empty if all tests run.
    static let filter: [String] = CommandLine.arguments.dropFirst().first?.components(separatedBy: ",") ?? []

    /// The graders that run after a test, in order.
    /// - Parameter test: `Target.Class/method`.
    static func following(_ test: String) -> [String] {
        filter == [test] ? [] : Array(all.drop { $0 != test }.dropFirst())
    }

    /// XCTest lists its tests only on the command line, in the order in which it runs them.
    private static let all: [String] = {
        let (process, pipe) = (Process(), Pipe())
        process.executableURL = program
        process.arguments = ["--list-tests"]
        (process.standardOutput, process.standardError) = (pipe, FileHandle.nullDevice)
        guard (try? process.run()) != nil, let listing = try? pipe.fileHandleForReading.readToEnd() else { return [] }
        let named = Set(filter)
        return String(decoding: listing, as: UTF8.self).components(separatedBy: "\n").filter { test in
            let type = String(test.prefix { $0 != "/" })
            return test.contains("/") && (named.isEmpty || named.contains(test) || named.contains(type))
                && NSClassFromString(type) is LabTestCase.Type
        }
    }()
}
