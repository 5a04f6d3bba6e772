import Foundation
import XCTest

/// The tests that this process was asked to run.
enum SelectedTests {
    /// The tests and classes that the command line names; empty if all tests run.
    static let filter: [String] = TestProcess.current.filter

    /// The filter of the first process, which differs from `filter` if this one continues after a crash.
    static let original: [String] = CrashNote.inherited?.filter ?? filter

    /// Whether a single test was asked for.
    static var isAlone: Bool { original.count == 1 && original[0].contains("/") }

    /// The tests that were asked for, including those that other runners have.
    static var asked: [String] { (select(all, by: original) + original.filter { $0.contains("/") }).uniqued() }

    /// The tests of these labs, such as `Lab2`, that were not asked for. Listing the tests starts another process.
    static func unselected(in labs: Set<String>) -> [String] {
        labs.isEmpty ? [] : Set(all.filter { labs.contains(where: $0.hasPrefix) }).subtracting(asked).sorted()
    }

    /// The tests that run after a test, in order, including those that are not graders.
    /// - Parameter test: `Target.Class/method`.
    static func following(_ test: String) -> [String] {
        filter == [test] ? [] : Array(selected.drop { $0 != test }.dropFirst())
    }

    /// Whether XCTest runs a graded test that this type did not expect.
    static func isUnexpected(_ test: String) -> Bool { filter != [test] && !selected.contains(test) && isGrader(test) }

    static func isGrader(_ test: String) -> Bool {
        NSClassFromString(String(test.prefix { $0 != "/" })) is LabTestCase.Type
    }

    /// Whether the filter selects only some of the tests in this test's target.
    static func isPicked(_ test: String, by filter: [String] = original) -> Bool {
        let target = test.prefix { $0 != "." } + "."
        let siblings = all.filter { $0.hasPrefix(target) }
        return select(siblings, by: filter).count < siblings.count
    }

    /// Like `isPicked`, but uses the filter of the whole `swift test`, which may have given this process only one test.
    static func isPickedByUser(_ test: String) -> Bool { isPicked(test, by: ParallelRun.current?.tests ?? original) }

    private static func select(_ tests: [String], by filter: [String]) -> [String] {
        let named = Set(filter)
        let classes: [String] = filter.filter { !$0.contains("/") }.map { $0 + "/" }
        return tests.filter { named.isEmpty || named.contains($0) || classes.contains(where: $0.hasPrefix) }
    }

    /// `Target.Class/method`.
    static func name(of test: XCTest) -> String {
        // On Linux `name` is `Class.method`, on Apple platforms `-[Target.Class method]`.
        "\(String(reflecting: type(of: test)))/\(test.name.split { ". ]".contains($0) }.last ?? "")"
    }

    private static let selected: [String] = StepOrder.arrange(select(all, by: filter))

    /// All tests of the program or the bundle, in XCTest's order.
    static let all: [String] = {
        #if canImport(ObjectiveC)
            func names(in test: XCTest) -> [String] { (test as? XCTestSuite)?.tests.flatMap(names) ?? [name(of: test)] }
            return names(in: XCTestSuite.default)
        #else
            // On this platform XCTest has no API that lists the tests, so run the program with `--list-tests`.
            let listing = TestProcess.current.program.flatMap { output(of: $0, "--list-tests") } ?? Data()
            return String(decoding: listing, as: UTF8.self).components(separatedBy: "\n").filter { $0.contains("/") }
        #endif
    }()

    #if !canImport(ObjectiveC)
        /// Runs a program without `Subprocess`, whose thread can hang in the forked copy that reports a crash.
        private static func output(of program: String, _ argument: String) -> Data? {
            let pipe = Pipe()
            var actions = posix_spawn_file_actions_t()
            posix_spawn_file_actions_init(&actions)
            defer { posix_spawn_file_actions_destroy(&actions) }
            posix_spawn_file_actions_adddup2(&actions, pipe.fileHandleForWriting.fileDescriptor, STDOUT_FILENO)
            // With a reader of its own, the child would wait for ever if this process were killed.
            posix_spawn_file_actions_addclose(&actions, pipe.fileHandleForReading.fileDescriptor)
            posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0)
            let words = [strdup(program), strdup(argument), nil]
            defer { for word in words { free(word) } }
            var child: pid_t = 0
            guard posix_spawn(&child, program, &actions, nil, words, environ) == 0 else { return nil }
            defer { waitpid(child, nil, 0) }
            try? pipe.fileHandleForWriting.close()
            return try? pipe.fileHandleForReading.readToEnd()
        }
    #endif
}
