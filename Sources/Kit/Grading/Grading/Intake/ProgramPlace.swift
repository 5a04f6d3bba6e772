/// Where a program's files are in a submission.
struct ProgramPlace: Equatable {
    /// The folder of its own code.
    let folder: [String]
    /// The other folders that its build reads.
    var dependencies: [[String]] = []
    var notes: [String] = []

    /// The innermost folder that holds all of them, so that the paths between them stay valid.
    var root: [String] {
        dependencies.reduce(folder) { root, other in zip(root, other).prefix { $0 == $1 }.map(\.0) }
    }

    /// Whether the other place is only a library of this one.
    func uses(_ other: ProgramPlace) -> Bool {
        dependencies.contains(other.folder) && !other.dependencies.contains(folder)
    }

    /// Whether a path leads into other people's code, of which the student keeps a copy.
    static func isVendored(_ path: some Sequence<String>) -> Bool { path.contains("vendor") }
}
