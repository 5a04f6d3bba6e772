import CourseFile
import Foundation
import GradePolicy

/// `labs release`: writes the students' repository, and commits it once it has passed its checks.
func release(_ arguments: inout Arguments) throws {
    guard let folder = try arguments.option("--to") else {
        throw CommandError("--to DIR is missing. Name the folder for the students' repository.", status: 2)
    }
    let last = try arguments.option("--through")
    let keepsSkeleton = !arguments.flag("--update-skeleton")
    try arguments.finish()
    try Programs.require(["git", "tar", "swift"])
    let course = Course.current
    try course.checkSafetyCap()
    let scope = try ReleaseScope(
        course: course, through: last, catalogue: TestCatalogue(kit: Kit.root), labs: CourseLab.all())
    let release = try ReleaseFolder(absolute(folder))
    try release.checkNothingIsWithdrawn(by: scope)
    let temporary: TemporaryFolder = try TemporaryFolder()
    defer { temporary.remove() }
    let unpacked: String = "\(temporary.path)/files"
    Interruption.watch()
    do {
        let history = try release.history()
        let source = try ReleaseSource(
            kit: Kit.root, scope: scope, course: course, earlier: history.map(\.path), unpackingInto: unpacked)
        guard source.hasSolutions else {
            throw CommandError("this kit is already a release. Run labs release in the course's repository.", status: 2)
        }
        print("Releasing \(scope.parts.joined(separator: ", ")). These tracked files and folders are left out:")
        for line in TextLayout.wrap(source.leftOutSummary, to: 100, separator: "  ") { print("  " + line) }
        let leaks = try LeakCheck(source, keeping: keepsSkeleton ? release.releasedLabs : [])
        let puzzles = try ReleasedPuzzles(course, from: source, earlier: history.map(\.path), at: Date())
        let past = try HistoryCheck(history, of: release, leaks: leaks, addsPuzzles: !puzzles.numbers.isEmpty)
        for line in leaks.listing + past.notes { print(line) }
        // Nothing is written before these pass, so a leak never reaches the folder.
        guard pass(leaks.proof, past.proof) else {
            throw CommandError("a check failed, so nothing was written to \(folder).")
        }
        for lab in try release.write(source, keepsSkeleton: keepsSkeleton) {
            print("note: \(lab) stays as it was released, although yours has changed. --update-skeleton updates it.")
        }
        let pages = StudentPages(source: source, release: release, course: course)
        try puzzles.write(to: release)
        try pages.write(teaching: scope.parts, puzzles: puzzles.numbers)
        try pages.removeMissingCommands()
        try pages.stampManifest()
        guard try isProven(release, pages: pages) else {
            throw CommandError("a check failed, so \(folder) is not committed. Do not hand it out.")
        }
        try pages.removeSwiftIfUnused()
        try release.commit("Release the labs through \(scope.parts[scope.parts.count - 1])")
        for edition in try PuzzleEditions.record(from: release.git) {
            print("Wrote \(edition). Commit it: labs grade repeats the students' moves on that code.")
        }
        print("\(folder) is ready, with the commit \(try release.git.run("log", "-1", "--format=%h %s"))")
        // Print the notes last, so that the build's output cannot push them off the screen.
        for line in puzzles.notes { print(line) }
        if let text = course.upgradeNote { print("note: \(text)") }
    } catch is Interruption.Notice {
        throw CommandError("interrupted, so \(folder) is not committed. Do not hand it out.", status: 130)
    }
}

/// Prints the results of checks.
/// - Returns: whether all passed.
func pass(_ proofs: ReleaseProof...) -> Bool {
    for proof in proofs { print(proof.text) }
    fflush(nil)
    return proofs.allSatisfy(\.holds)
}

/// Checks the written release. The build is skipped if a page has dead links.
private func isProven(_ release: ReleaseFolder, pages: StudentPages) throws -> Bool {
    guard pass(.linksResolve(release)), pass(try .builds(release)) else { return false }
    let graders = ReleasedGraders(release: release)
    let survey = try graders.survey()
    try pages.writeTables(from: survey)
    return pass(try .skeletonHasNoPoints(graders, survey: survey, parts: pages.source.scope.taughtParts))
}
