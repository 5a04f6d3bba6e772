import Foundation

/// The tests that this process was asked to run.
enum SelectedTests {
    /// The path of this program.
    static let program: URL = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath()

    /// The tests and classes that the command line names; empty if all tests run.
    static let filter: [String] = CommandLine.arguments.dropFirst().first?.components(separatedBy: ",") ?? []

    /// The same for the first process, if this one continues after a crash.
    static let original: [String] = Journal.inherited?.filter ?? filter

    /// The tests that run after a test, in order, also those that are no graders.
    /// - Parameter test: `Target.Class/method`.
    static func following(_ test: String) -> [String] {
        filter == [test] ? [] : Array(selected.drop { $0 != test }.dropFirst())
    }

    static func isGrader(_ test: String) -> Bool {
        NSClassFromString(String(test.prefix { $0 != "/" })) is LabTestCase.Type
    }

    /// Whether a test was picked, rather than selected with all other tests of its target.
    static func isPicked(_ test: String) -> Bool {
        let target = test.prefix { $0 != "." } + "."
        let siblings = all.filter { $0.hasPrefix(target) }
        return select(siblings, by: original).count < siblings.count
    }

    private static func select(_ tests: [String], by filter: [String]) -> [String] {
        let named = Set(filter)
        return tests.filter { named.isEmpty || named.contains($0) || named.contains(String($0.prefix { $0 != "/" })) }
    }

    private static let selected: [String] = select(all, by: filter)

    /// XCTest lists its tests only on the command line, in the order in which it runs them.
    private static let all: [String] = {
        let (process, pipe) = (Process(), Pipe())
        process.executableURL = program
        process.arguments = ["--list-tests"]
        (process.standardOutput, process.standardError) = (pipe, FileHandle.nullDevice)
        guard (try? process.run()) != nil, let listing = try? pipe.fileHandleForReading.readToEnd() else { return [] }
        return String(decoding: listing, as: UTF8.self).components(separatedBy: "\n").filter { $0.contains("/") }
    }()
}
