import CourseFile
import Foundation
import GradePolicy

/// `labs requirements`: checks the labs' requirements against their tests and their pages.
func requirements(_ arguments: inout Arguments) throws {
    guard let bundle = try arguments.option("--graders") else {
        throw CommandError("--graders BUNDLE is missing. Run labs help requirements.", status: 2)
    }
    let auditFile = try arguments.option("--audit")
    let isWriting = arguments.flag("--write")
    let listsLinks = arguments.flag("--links")
    let lab = arguments.next()
    try arguments.finish()
    if let lab { try Kit.check(lab: lab) }
    // The checks need every test, so the course's settings apply only to the pages.
    setenv(Course.variable, "none", 1)
    let grader = Grader(bundle: bundle, lab: lab.map(CourseLab.number))
    let survey = try grader.survey().sorted { $0.test < $1.test }
    let rubrics = survey.compactMap(\.rubric).sorted { $0.lab < $1.lab }
    if let test = survey.first(where: { line in rubrics.contains { $0.lab == line.lab && $0.buildsOn.isEmpty } })?.test
    {
        throw CommandError(
            "\(test) has only the kit's requirements: give its cluster a rubric (Sources/Kit/MAINTAINING.md).")
    }
    if listsLinks { return try fail(with: rubrics.flatMap { try checkLinks(of: $0, isListing: true) }) }
    let audit = try auditFile.map(bounds(in:)) ?? bounds(of: grader)
    var problems: [String] = []
    let declared = TestCatalogue(kit: Kit.root).tests()
    for rubric in rubrics {
        let tests = survey.filter { $0.lab == rubric.lab }
        let check = RubricCheck(rubric: rubric, tests: tests, audit: audit, all: rubrics)
        let page = RequirementsPage(rubric: rubric, survey: tests, declared: declared, course: .current)
        problems += check.problems.map { "\(rubric.lab): \($0)" }
        problems += try checkLinks(of: rubric, isListing: false)
        problems += try page.check(Kit.path(pageOfTests(of: rubric.lab, in: Kit.root)), isWriting: isWriting)
        print(
            "\(rubric.lab): \(counted(rubric.requirements.count, "requirement")), \(counted(tests.count, "test")); "
                + "slips can cost \(check.slipPoints) of \(check.points) points")
    }
    if lab == nil, let first = rubrics.first, let kit = sequence(first: first, next: \.buildsOn.last).map(\.self).last {
        let page = RequirementsPage(rubric: kit, survey: [], declared: [], course: .current)
        problems += try page.check(Kit.path("HANDOUT.md"), isWriting: isWriting)
    }
    try fail(with: problems)
}

/// - Returns: what is wrong with a lab's links to the reference.
private func checkLinks(of rubric: Rubric, isListing: Bool) throws -> [String] {
    guard let reference = try ReferenceLinks(rubric) else { return [] }
    for requirement in rubric.requirements where isListing {
        print(([requirement.number] + reference.links(for: requirement).map(\.function)).joined(separator: " "))
    }
    return reference.problems
}

private func fail(with problems: [String]) throws {
    guard problems.isEmpty else { throw CommandError(problems.joined(separator: "\nerror: ")) }
}

/// The bounds that the tests enforce with one seed.
private func bounds(of grader: Grader) throws -> Set<AuditLine> {
    let folder: TemporaryFolder = try TemporaryFolder()
    defer { folder.remove() }
    let file: URL = folder.url(of: "audit.jsonl")
    try Data().write(to: file)
    let environment = [AuditLine.variable: file.path, "LAB_SEED": "1", "LAB_RERUNS": "0", "LAB_PROFILE": ""]
    try grader.run(processes: 2, environment: environment)
    return try bounds(in: file.path)
}

private func bounds(in path: String) throws -> Set<AuditLine> {
    guard let data = FileManager.default.contents(atPath: path),
        let lines = try? Set(data.split(separator: 0x0a)).map({ try JSONDecoder().decode(AuditLine.self, from: $0) })
    else { throw CommandError("\(path) is not a file that the graders wrote for LAB_AUDIT.", status: 2) }
    return Set(lines)
}
