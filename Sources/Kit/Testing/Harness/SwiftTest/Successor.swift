import Foundation

/// The process that runs the remaining tests after a crash. It is prepared in advance, because a signal handler cannot
/// allocate memory.
struct Successor {
    private typealias Strings = UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>

    /// The descriptor of the `CrashNote`.
    let note: Int32
    /// Whether any graded test remains to run after the current one.
    private(set) var hasTests: Bool = false
    private let program: UnsafeMutablePointer<CChar>?
    private let arguments: Strings
    /// The index of the argument that names the tests.
    private let filterIndex: Int
    private let environment: Strings
    /// Whether each descriptor was open before the first test. The successor inherits no others.
    private let wasOpen: UnsafeMutablePointer<Bool> = .allocate(capacity: mostDescriptors)

    /// Enough for the most workers that `LAB_JOBS` allows.
    private static let mostDescriptors: Int = 4096

    init(_ note: CrashNote) {
        self.note = note.descriptor
        for descriptor in 0..<Self.mostDescriptors { wasOpen[descriptor] = fcntl(Int32(descriptor), F_GETFD) >= 0 }
        // The workers of a process that crashed are still children of this one.
        while CrashNote.inherited != nil, waitpid(-1, nil, WNOHANG) > 0 {}
        program = TestProcess.current.program.flatMap { strdup($0) }
        let words = [CommandLine.arguments[0]] + TestProcess.current.arguments(running: [])
        arguments = Self.strings(words)
        filterIndex = words.lastIndex(of: "") ?? 1
        var variables: [String: String] = ProcessInfo.processInfo.environment
        variables[CrashNote.variable] = "\(note.descriptor)"
        if StatusLine.isRunning { variables[StatusLine.variable] = "1" }
        // Swift's backtrace takes seconds, so only the first crash prints one.
        if FatalEnding.printsSwiftBacktrace { variables["SWIFT_BACKTRACE"] = "enable=no" }
        environment = Self.strings(variables.map { "\($0.key)=\($0.value)" })
    }

    /// - Parameter test: the test that is about to run.
    mutating func prepare(toFollow test: String) {
        if SelectedTests.isUnexpected(test) {
            TestProcess.noteOnce("the selected tests cannot be listed, so a crash will end them all.")
        }
        let following = SelectedTests.following(test)
        hasTests = following.contains(where: SelectedTests.isGrader)
        free(arguments[filterIndex])
        arguments[filterIndex] = strdup(following.joined(separator: ","))
    }

    /// Replaces this process, or ends it as a failed test run if no tests remain. Returns only if that fails.
    func takeOver() {
        guard hasTests, let program else { _exit(1) }
        var none = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, nil)
        var descriptor: Int = 0
        while descriptor < Self.mostDescriptors {
            if !wasOpen[descriptor] { _ = fcntl(Int32(descriptor), F_SETFD, FD_CLOEXEC) }
            descriptor += 1
        }
        execve(program, arguments, environment)
        let line: StaticString = "error: the test program cannot be started again, so there is no score.\n"
        _ = write(STDERR_FILENO, line.utf8Start, line.utf8CodeUnitCount)
    }

    /// A list of C strings that ends with a null pointer.
    private static func strings(_ texts: [String]) -> Strings {
        let list = Strings.allocate(capacity: texts.count + 1)
        list.initialize(from: texts.map { strdup($0) } + [nil], count: texts.count + 1)
        return list
    }
}
