import CourseFile
import Foundation
import GradePolicy
import Grading

/// What a command says about building submissions. `GradeOptions` describes each member.
protocol BuildOptions {
    var labs: [String] { get }
    var hidden: [String] { get }
    var forms: [Form] { get }
    var home: String { get }
    var isolatedLab: String? { get }
    var sandbox: SandboxDemand { get }
    var allowsUntestedCompiler: Bool { get }
    var allowed: Set<String> { get }
}

extension KitBuilder {
    /// The programs that grading needs, apart from the decompressors for tar archives.
    private static let programs: [String] = SubmissionCheck.programs + ["prlimit", "setpriv", "ldd", "du"]

    private static var sandboxPrograms: [String] { ["unshare", "mount"] + (geteuid() == 0 ? ["chroot"] : []) }

    /// Checks the machine, builds the graders if they aren't up to date, and runs the self-test.
    /// - Returns: the builder, and what every score sheet must say about this machine.
    /// - Throws: `CommandError` if a program is missing or the compiler is not accepted; `Problem` if the build fails.
    static func opened(for options: some BuildOptions, labs: [CourseLab]) throws -> (
        builder: KitBuilder, notes: [String]
    ) {
        try Programs.require(programs + SubmissionBuilder.helpers + (options.sandbox == .any ? [] : sandboxPrograms))
        // Asked again after the build, which takes minutes.
        try options.sandbox.check(hasNamespaces: Sandbox.canCreateNamespaces)
        // Work in Swift can be graded without Landlock, so a course that takes it is stopped only by a program.
        if !options.forms.contains(.swift), !Sandbox.canCreateNamespaces {
            for form in options.forms { try Landlock.require(for: form) }
        }
        let compiler = try Compiler.installed()
        let doubt: String? = try compiler.isOfSeries ? compiler.flaw() : "Quorum was not tested with \(compiler.name)"
        if let doubt, !options.allowsUntestedCompiler {
            throw CommandError(
                "\(doubt), so grades could be wrong. Grade with Swift \(Compiler.testedVersion), or pass "
                    + "--allow-untested-compiler. To install it, get swiftly from swift.org and run: "
                    + "swiftly install \(Compiler.testedVersion) && "
                    + "swiftly use --global-default \(Compiler.testedVersion)",
                status: 2)
        }
        for name in sandboxPrograms where !Subprocess.isInPath(name, in: Sandbox.environment["PATH"]) {
            note("note: the sandbox needs \(name) (\(Programs.source(of: name))), which is missing.")
        }
        let builder = try KitBuilder(
            kit: Kit.root, home: absolute(options.home), labs: labs.map(\.name),
            asked: Course.current.labsToBuild(for: options.labs, hidden: options.hidden),
            hidden: options.hidden.map(absolute), isolated: options.isolatedLab, forms: options.forms)
        let progress = ProgressNote()
        defer { progress.end() }
        try builder.prepare(
            with: compiler, say: { note($0) }, watch: { progress.sayBuilding("the graders", output: $0) },
            isGivenUp: { Interruption.isAsked })
        progress.say("testing the sandbox")
        try options.sandbox.check(builder.sandbox)
        try builder.runSelfTest()
        progress.end()
        for sentence in try builder.unscoredTests() { note("warning: \(sentence)") }
        for path in builder.screening.exposedTests {
            note(
                "warning: \(URL(fileURLWithPath: path).lastPathComponent) imports a submission's own module, so "
                    + "grading refuses public names that the tests also use. Students cannot foresee that: import the "
                    + "lab's Solution module instead, such as Lab2RaftSolution.")
        }
        return (builder, builder.sandbox.gaps + [doubt].compactMap(\.self))
    }

    /// The static check; nil if it is turned off.
    func screen(for options: some BuildOptions) throws -> Screen? {
        options.allowed.contains("all") ? nil : try screening.screen(allowing: options.allowed)
    }
}
