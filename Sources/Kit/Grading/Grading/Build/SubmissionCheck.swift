import BuildLayout
import Foundation

/// Builds a student's own submission and runs the static check, as grading will. It needs neither the graders nor a
/// sandbox, because none of the code runs.
package struct SubmissionCheck {
    /// The programs that it needs.
    package static let programs: [String] = ["swift", "swiftc", "swift-demangle", "llvm-nm", "llvm-objdump"]

    /// Inside the kit, where the manifest can find the solution.
    private static let home: String = ".build/pack"

    private let kit: String
    private let labs: [String]

    /// - Parameter labs: the names of all labs.
    package init(kit: String, labs: [String]) {
        self.kit = kit
        self.labs = labs
    }

    /// - Parameters:
    ///   - say: reports a wait.
    ///   - watch: receives the end of the build's output now and then.
    /// - Throws: `BuildFailure` or `Refusal` if grading would not run the submission either;
    ///   `Problem` if the check cannot run.
    package func findings(
        in submission: Submission, say: (String) -> Void, watch: @escaping (String) -> Void, isGivenUp: () -> Bool
    ) throws -> [ForbiddenUse] {
        let home: String = "\(kit)/\(Self.home)"
        if let flaw = try Compiler.installed().flaw() { throw Problem("\(flaw). Use Swift \(Compiler.testedVersion).") }
        let lock: FileLock = try FileLock("lock", in: home)
        try lock.acquire(waiting: "waiting for another labs pack", say: say, isCancelled: isGivenUp)
        defer { withExtendedLifetime(lock) {} }
        let layout: BuildLayout = BuildLayout(.chosen, scratch: "\(home)/build")
        let sources: String = "\(home)/Submission"
        for lab in labs { try layout.removeProducts(of: lab) }
        try Mirror.write(submission.files, to: sources)
        let built = try layout.repeatingCrashes {
            try Tool.run(
                layout.command(building: kit),
                environment: ["LAB_TOOL": "solution", "LAB_SOLUTION": "\(Self.home)/Submission"],
                timeout: .seconds(1800), isGivenUp: isGivenUp, watch: watch)
        }
        if isGivenUp() { throw Problem("interrupted.") }
        guard built.ending == .status(0) else {
            let errors: [String] = Compiler.errors(in: built.output)
            // An error in a lab's `Solution` module means that the submission lacks a type that the graders need.
            guard errors.contains(where: { $0.contains("/\(Self.home)/Submission/") || $0.contains("/Solution/") })
            else {
                throw Problem("the build failed: \(errors.first ?? String(built.output.suffix(300)))")
            }
            throw BuildFailure(
                sentence: "it does not build.",
                errors: submission.suspectedCopies
                    + errors.map { $0.components(separatedBy: "/\(Self.home)/Submission/").last ?? $0 })
        }
        let screening: SubmissionScreening = SubmissionScreening(
            package: kit, sources: sources, layout: layout, labs: labs, graded: Array(submission.labs),
            testFolders: ["\(kit)/Tests/Hidden"])
        return try screening.findings(in: submission, by: screening.screen(allowing: []))
    }
}
