import CourseFile
import Foundation
import GradePolicy

/// Writes the copy of the kit that `make install` and `make dist` ship. Every user of a machine can read it, so it is
/// a release of all labs, with the same allow-list and the same check for leaks.
func copyKit(_ arguments: inout Arguments) throws {
    guard let folder = arguments.next() else { throw CommandError("the folder for the copy is missing.", status: 2) }
    try arguments.finish()
    try Programs.require(["git", "tar"])
    try copy(kit: Kit.root, of: .current, to: absolute(folder))
}

/// - Throws: `CommandError` if a file may show a solution or a hidden test. Nothing is written then.
func copy(kit: String, of course: Course, to folder: String) throws {
    try course.checkSafetyCap()
    let files = FileManager.default
    let temporary: TemporaryFolder = try TemporaryFolder()
    defer { temporary.remove() }
    let catalogue = TestCatalogue(kit: kit)
    var everything = Course()
    everything.labs = catalogue.parts
    var source = try ReleaseSource(
        kit: Git(folder: kit).hasCommittedKit ? kit : commit(kit, in: "\(temporary.path)/repository"),
        scope: ReleaseScope(course: everything, through: nil, catalogue: catalogue, labs: CourseLab.all(in: kit)),
        course: course, earlier: [], isInstalled: true, unpackingInto: "\(temporary.path)/files")
    if source.hasSolutions {
        let leaks = try LeakCheck(source, keeping: [])
        for line in leaks.listing { print(line) }
        guard pass(leaks.proof) else { throw CommandError("a check failed, so nothing was installed.") }
    } else {
        try source.restore(ReleasedSkeleton(in: source.git))
    }
    let copy = try ReleaseFolder(folder)
    _ = try copy.write(source, keepsSkeleton: false)
    try files.removeItem(atPath: "\(folder)/.build")
    try StudentPages(source: source, release: copy, course: course).write(teaching: course.parts(of: catalogue.parts))
    guard course != Course() else { return }
    note(
        "note: \(Course.fileName) is installed as students get it, without the points of hidden tests. To grade with "
            + "yours, run labs in its folder.")
}

/// Copies a kit that came from an archive into a new repository, because a release is made from git's files.
/// - Returns: the repository.
private func commit(_ kit: String, in repository: String) throws -> String {
    let files = FileManager.default
    try files.createDirectory(atPath: repository, withIntermediateDirectories: true)
    for name in try files.contentsOfDirectory(atPath: kit) where ![".build", ".git"].contains(name) {
        try files.copyItem(atPath: "\(kit)/\(name)", toPath: "\(repository)/\(name)")
    }
    let git = Git(folder: repository)
    try git.run("init", "--quiet")
    try git.run("add", "--all")
    try git.runAsAuthor("commit", "--quiet", "--no-verify", "--no-gpg-sign", "--message", "The kit")
    return repository
}
