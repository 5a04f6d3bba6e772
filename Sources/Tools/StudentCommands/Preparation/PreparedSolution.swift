import Foundation
import GradePolicy

/// The user's solution, ready to be tested. Every command prepares it here, once it has checked its other arguments.
struct PreparedSolution {
    /// The graders. They find a program through this process's environment.
    let bundle: String
    /// The tests that the command has selected, as `Target.Class/method`.
    let tests: [String]
    /// The command that builds a solution in Go with the race detector; nil for any other solution.
    let raceBuild: String?

    /// Checks the name, builds the graders, selects the tests, and builds as much of a solution in Go as those need.
    /// - Parameters:
    ///   - name: the test or lab, as the user typed it; nil for all.
    ///   - graders: the value of `--graders`, which replaces the build.
    ///   - variables: added to the environment of the build.
    ///   - select: picks the tests from the built graders.
    /// - Throws: `CommandError` with status 2 if there is no such test, or 3 if the code does not compile.
    init(
        for name: String?, graders: String?, with variables: [String: String] = [:], _ note: ProgressNote,
        selecting select: (_ bundle: String) throws -> [String]
    ) throws {
        if graders == nil, let name { try TestLookup.check(name) }
        // A missing folder or a missing Go is reported before the graders' build, which can take minutes.
        let goBuild: GoBuild? = try ChosenSolution.current.go.map { try GoBuild($0, kit: Kit.root) }
        bundle = try graders ?? GradersBuild.bundle(for: name, with: variables, note)
        tests = try select(bundle).filter(ChosenSolution.current.canSolve)
        note.end()
        let parts: [String] = GoSolution.parts(for: tests, named: name)
        raceBuild = goBuild?.commandForRaces(for: parts)
        if let goBuild { setenv(TestedProgram.variable, try goBuild.run(for: parts), 1) }
    }

    /// Prepares for the one test that a name means.
    init(forTest name: String, graders: String?, with variables: [String: String] = [:], _ note: ProgressNote) throws {
        try self.init(for: name, graders: graders, with: variables, note) { [try TestLookup.find(name, in: $0)] }
    }

    /// Prepares for all tests of a lab or a part.
    init(forLab name: String, graders: String?, with variables: [String: String] = [:], _ note: ProgressNote) throws {
        try self.init(for: name, graders: graders, with: variables, note) {
            try Grader(bundle: $0, lab: name).listedTests()
        }
    }
}

extension GoSolution {
    /// What these tests need, so that an unfinished lab neither stops nor slows the tests of another.
    /// - Parameter name: as the user typed it. A single test of Lab3B may need only Raft.
    static func parts(for tests: [String], named name: String?) -> [String] {
        let parts: [String] = tests.map { TestName($0).coursePart }
        // A hidden test that belongs to no part may use any lab.
        guard parts.allSatisfy({ LabName($0) != nil }) else { return [] }
        return Set(parts + (name.flatMap { LabName($0) } == nil && parts.contains("Lab3B") ? ["MIT3D"] : [])).sorted()
    }

    /// The edition of MIT's labs, and those that have been begun.
    func survey() throws -> MITCourse { try GoBuild(self, kit: Kit.root).survey() }
}
