import CourseFile
import GradePolicy

/// The lab parts in a release, and the labs that they depend on.
struct ReleaseScope {
    /// The course's parts that are released, in the order in which they are taught.
    let taughtParts: [String]
    /// The tutorial, followed by `taughtParts`. A course in Swift has the tutorial, because the hand-out refers to it.
    let parts: [String]
    /// The course's parts that are not released yet.
    let laterParts: [String]
    /// The labs of `parts`, each preceded by the labs that it builds on.
    let labs: [CourseLab]
    /// Other labs whose contracts in `LabKit` the released labs need.
    let contracts: [String]
    let catalogue: TestCatalogue
    let forms: [Form]

    /// - Parameter last: the last lab or part to release; nil for the whole course.
    /// - Throws: `CommandError` if the course does not have it.
    init(course: Course, through last: String?, catalogue: TestCatalogue, labs all: [CourseLab]) throws {
        let taught = course.parts(of: catalogue.parts)
        guard let end = taught.lastIndex(where: { LabName.part($0, isIn: last ?? $0) }) else {
            let names = Set(taught + taught.compactMap(LabName.lab)).sorted()
            throw CommandError(
                "the course has no lab '\(last ?? "")'.\(names.suggestion(for: last ?? "")) Its parts are "
                    + "\(taught.joined(separator: ", ")).", status: 2)
        }
        let warmUps: [String] = course.forms.contains(.swift) ? all.filter(\.isWarmUp).map(\.name) : []
        let tutorial = catalogue.parts.filter { warmUps.contains(catalogue.folders[$0] ?? "") && !taught.contains($0) }
        taughtParts = Array(taught[...end])
        parts = tutorial + taughtParts
        laterParts = Array(taught[(end + 1)...])
        self.catalogue = catalogue
        forms = course.forms

        var labs: [CourseLab] = []
        func add(_ name: String?) {
            guard let lab = all.first(where: { $0.name == name }), !labs.contains(where: { $0.name == name }) else {
                return
            }
            lab.uses.forEach(add)
            labs.append(lab)
        }
        for part in parts { add(catalogue.folders[part]) }
        self.labs = labs
        contracts = Set(labs.flatMap(\.contracts)).subtracting(labs.map(\.name)).sorted()
    }

    /// The folder of a part's graders.
    func graders(of part: String) -> String { catalogue.graders(of: part) }
}
