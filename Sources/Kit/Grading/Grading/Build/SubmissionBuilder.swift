import BuildLayout
import Foundation

/// Builds submissions in Swift, one after the other, in grading's copy of the kit. The manifest, the flags and the
/// graders are the instructor's; a submission contributes only the Swift files that intake read.
package struct SubmissionBuilder {
    private let kit: KitBuilder

    private var home: BuildHome { kit.home }
    private var package: String { kit.package }
    private var sandbox: Sandbox { kit.sandbox }
    /// The compiler's temporary files. Here they count towards a build's limit, and are deleted with the submission.
    private var temporary: String { "\(package)/.build/temporary" }

    /// - Parameter kit: has built the graders.
    package init(in kit: KitBuilder) { self.kit = kit }

    /// Builds a submission, in the sandbox.
    /// - Parameters:
    ///   - submission: the skeleton stands in for each lab that it lacks.
    ///   - seconds: the processor time that it may take.
    ///   - progress: receives the end of the build's output now and then.
    ///   - isGivenUp: whether to stop.
    /// - Returns: the programs to run, which are valid until the next submission is built.
    /// - Throws: `BuildFailure`.
    package func build(
        _ submission: Submission, seconds: Int, progress: @escaping (String) -> Void, isGivenUp: () -> Bool
    ) throws -> RunProgram {
        try removePreviousBuild()
        let isSkeleton: Bool = submission.files.allSatisfy {
            FileManager.default.contents(atPath: "\(package)/Labs/\($0.key)") == $0.value
        }
        if !isSkeleton { try home.close() }
        try Mirror.write(submission.files, to: "\(package)/Submission")
        if !isSkeleton { Secrets.close("\(package)/Submission") }
        try compile(submission, seconds: seconds, progress: progress, isGivenUp: isGivenUp)
        guard home.isolated != nil else { return RunProgram(bundle: try staged(home.product, as: "submission.xctest")) }
        guard try isolatesItselfFirst(home.product) else {
            throw BuildFailure(
                sentence: "it has code that runs before its process is isolated.", errors: [])
        }
        return RunProgram(bundle: home.ownBundle, guest: try staged(home.product, as: "submission"))
    }

    /// Puts a program beside the one that the self-test runs. Without namespaces, a run's user must be able to find the
    /// program's folder, and a closed `package` hides all folders below it.
    private func staged(_ program: String, as name: String) throws -> String {
        guard !sandbox.hasNamespaces else { return program }
        try Mirror.removeLeftover("\(home.own)/\(name)")
        try FileManager.default.copyItem(atPath: program, toPath: "\(home.own)/\(name)")
        return "\(home.own)/\(name)"
    }

    /// Copies the program of the submission that was built last, so that it can still run after later builds.
    package func setAside() throws -> RunProgram {
        let copy: String = "\(home.path)/aside/graders.xctest"
        try Mirror.removeLeftover("\(home.path)/aside")
        try Secrets.createFolder("\(home.path)/aside")
        try home.graders.copy(to: copy)
        return RunProgram(bundle: copy)
    }

    private func compile(
        _ submission: Submission, seconds: Int, progress: @escaping (String) -> Void, isGivenUp: () -> Bool
    ) throws {
        let files = FileManager.default
        try files.createDirectory(atPath: temporary, withIntermediateDirectories: true)
        var watch = try BuildWatch(folder: "\(package)/.build")
        func run(_ command: [String]) throws -> Tool.Output {
            try Tool.run(
                sandbox.words(building: enablingLoopback + command, seconds: 2 * seconds),
                environment: home.environment(of: "Submission").merging(["TMPDIR": temporary]) { $1 },
                timeout: .seconds(seconds), isGivenUp: isGivenUp, exceedsLimits: { watch.isExceeded(by: $0) },
                watch: progress)
        }
        var built = try home.layout.repeatingCrashes { try run(home.buildCommand) }
        if built.ending == .status(0), home.isolated == nil, home.layout.system == .swiftbuild {
            built = try run(home.graders.linkCommand)
        }
        if let excess = try watch.excessAtTheEnd() {
            try removePreviousBuild()
            throw BuildFailure(sentence: excess, errors: [])
        }
        let errors = Compiler.errors(in: built.output).map {
            $0.replacingOccurrences(of: "\(package)/Submission/", with: "")
        }
        guard let ending = built.ending else {
            throw BuildFailure(
                sentence: "the build was stopped because it used over \(seconds) seconds of processor time.",
                errors: errors)
        }
        guard ending == .status(0), files.isExecutableFile(atPath: home.product) else {
            try home.checkFreeSpace()
            let causes = submission.suspectedCopies.prefix(1) + [errors.first ?? "the compiler gave no error message."]
            throw BuildFailure(sentence: "it does not build: \(causes.joined(separator: " "))", errors: errors)
        }
    }

    /// The programs that a build needs besides the toolchain.
    package static var helpers: [String] { BuildLayout.System.chosen == .swiftbuild ? ["ip"] : [] }

    /// A command prefix that enables the loopback interface, which is down in a new network namespace. swiftbuild hangs
    /// without it. It gives no access outside the namespace.
    private var enablingLoopback: [String] {
        guard home.layout.system == .swiftbuild, sandbox.layers.contains(.network) else { return [] }
        return ["sh", "-c", #"ip link set lo up && exec "$@""#, "sh"]
    }

    /// Whether the code that isolates a guest runs before any other: it must be the only entry of `.preinit_array`.
    private func isolatesItselfFirst(_ guest: String) throws -> Bool {
        let headers = try Tool.run(["llvm-objdump", "--private-headers", guest]).output
        let sizes = headers.split(separator: "\n").filter { $0.contains("PREINIT_ARRAYSZ") }
        return sizes.count == 1 && sizes[0].hasSuffix("0x0000000000000008")
    }

    /// Deletes everything that was built from the previous submission, so that none of it is linked into the next.
    private func removePreviousBuild() throws {
        for path in [home.product, temporary] { try Mirror.removeLeftover(path) }
        // Prune the index store, which would grow with each submission. Keep the graders' entries, which SwiftPM needs
        // for test discovery.
        func source(of path: String) -> String {
            URL(fileURLWithPath: path).lastPathComponent.components(separatedBy: ".swift")[0]
        }
        let graders = Set(Disk.swiftFiles(in: "\(package)/Tests").map(source))
        for entry in Disk.files(in: home.layout.index, withSuffix: "")
        where entry.contains(".swift") && !graders.contains(source(of: entry)) {
            unlink(entry)
        }
        for lab in kit.labs { try home.layout.removeProducts(of: lab) }
    }
}
