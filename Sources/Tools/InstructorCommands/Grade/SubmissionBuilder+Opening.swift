import Foundation
import GradePolicy
import Grading

extension SubmissionBuilder {
    /// The programs that grading needs, apart from the decompressors for tar archives.
    private static let programs: [String] = [
        "swift", "swiftc", "swift-demangle", "llvm-nm", "llvm-objdump", "prlimit", "setpriv", "ldd", "du",
    ]

    /// Checks the machine, builds the graders if they aren't up to date, and runs the self-test.
    /// - Returns: the builder, and what every score sheet must say about this machine.
    /// - Throws: `CommandError` if a program is missing or the compiler is not tested; `Problem` if the build fails.
    static func opened(for options: GradeOptions, labs: [CourseLab]) throws -> (
        builder: SubmissionBuilder, notes: [String]
    ) {
        try Programs.require(programs + helpers + (options.requiresSandbox ? ["unshare"] : []))
        let compiler = try Compiler.installed()
        let untested = "Quorum was not tested with \(compiler.name)"
        guard compiler.isTested || options.allowsUntestedCompiler else {
            throw CommandError(
                "\(untested), so its static check might miss a cheat. Grade with Swift "
                    + "\(Compiler.testedVersions.joined(separator: " or ")), or pass --allow-untested-compiler. "
                    + "To install it, get swiftly from swift.org and run: swiftly install --use "
                    + Compiler.testedVersions[0],
                status: 2)
        }
        if !Programs.has("unshare") { note("note: the sandbox needs unshare (package util-linux), which is missing.") }
        let builder = try SubmissionBuilder(
            kit: Kit.root, home: absolute(options.home), labs: labs.map(\.name),
            asked: Course.current.labsToBuild(for: options.labs, hidden: options.hidden),
            hidden: options.hidden.map(absolute), isolated: options.isolatedLab)
        let progress = ProgressNote()
        defer { progress.end() }
        try builder.prepare(
            with: compiler, say: { note($0) }, watch: { progress.sayBuilding("the graders", output: $0) },
            isGivenUp: { Interruption.isAsked })
        try builder.runSelfTest()
        progress.end()
        for sentence in try builder.unscoredTests() { note("warning: \(sentence)") }
        return (builder, builder.sandbox.gaps + (compiler.isTested ? [] : [untested]))
    }
}
