import Foundation

/// The mutants that no test can or should kill, from `Tests/<Lab>/MUTANTS.md`.
///
/// A paragraph gives the reason. The lines after it, indented by four spaces, name the mutants as the command prints
/// them.
struct ExplainedSurvivors {
    private let files: [String]
    private var identities: [String] = []

    /// - Throws: if a mutant is listed without a reason.
    init(files: [String]) throws {
        self.files = files
        for file in files { try add(file) }
    }

    private mutating func add(_ file: String) throws {
        var hasReason = false
        let text = (try? String(contentsOfFile: file, encoding: .utf8)) ?? ""
        for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
            if line.hasPrefix("    ") {
                guard hasReason else {
                    throw CommandError("\(file): '\(line.dropFirst(4))' has no explanation. Add a paragraph above it.")
                }
                identities.append(String(line.dropFirst(4)))
            } else if !line.isEmpty {
                hasReason = !line.hasPrefix("#")
            }
        }
    }

    func explains(_ mutant: Mutant) -> Bool { identities.contains(mutant.identity) }

    /// - Parameter isWhole: whether all mutants of the lab were tested.
    /// - Throws: if a survivor has no explanation, or an explained mutant did not survive.
    func check(_ verdicts: [MutantResult], isWhole: Bool) throws {
        let survivors = verdicts.filter { $0.killer == nil }.map(\.mutant)
        let unexplained = survivors.filter { !explains($0) }.map(\.identity)
        let known = Set(survivors.map(\.identity))
        let stale = isWhole ? identities.filter { !known.contains($0) } : []
        func list(_ title: String, _ identities: [String]) -> String {
            identities.isEmpty ? "" : "\n\(title)\n" + identities.map { "    \($0)" }.joined(separator: "\n")
        }
        let file = files.joined(separator: " or ")
        let complaint =
            list("survived, but not explained in \(file):", unexplained)
            + list("explained in \(file), but killed or no longer generated:", stale)
        guard complaint.isEmpty else {
            throw CommandError("the surviving mutants do not match their explanations:\(complaint)")
        }
    }
}
