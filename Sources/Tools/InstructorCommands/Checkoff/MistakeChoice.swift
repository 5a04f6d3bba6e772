import Foundation
import GradePolicy
import Grading

/// Lists the mistakes that could be planted in a submission, the more promising ones tending to come first.
struct MistakeChoice {
    let labs: [CourseLab]
    let mutator: String
    let builder: KitBuilder

    /// A change to these makes a server misreport something to the test, which says little about the protocol.
    private static let reporting: [String] = ["start(", "inspect", "description", "debug", "summary", "status"]

    /// Call it right after the submission has been built, while the builder has its files.
    /// - Returns: at most one for each line; nil if the mutator cannot read the files.
    func mistakes(in submission: Submission, dice: CheckoffDice) throws -> [Mistake]? {
        let files: [(path: String, lab: CourseLab)] = submission.files.keys.sorted().compactMap { path in
            labs.first { path.hasPrefix($0.name + "/") }.map { (path, $0) }
        }
        let command: [String] = [mutator, "--edits"] + files.map { "\(builder.package)/Submission/\($0.path)" }
        guard let output = try builder.sandbox.output(ofTool: command, isGivenUp: { Interruption.isAsked }),
            let edits = try? JSONDecoder().decode([[Mistake.Edit]].self, from: Data(output.utf8))
        else { return nil }
        let choices: [(mistake: Mistake, weight: Double)] = zip(files, edits).flatMap { file, edits in
            let lines: [String] = Mistake.lines(of: submission.files[file.path] ?? Data())
            // The student did not write the files that the lab provides.
            if file.lab.provided.contains(where: { file.path.hasSuffix("/" + $0) }),
                submission.files[file.path] == FileManager.default.contents(atPath: Kit.path("Labs/\(file.path)"))
            {
                return [(mistake: Mistake, weight: Double)]()
            }
            // A copy of the line elsewhere in the listing would show the answer. A bare call says little.
            let copies: [String: [String]] = Dictionary(grouping: lines, by: \.trimmed)
            let all: [Mistake] = edits.compactMap { Mistake($0, in: file.path, lines: lines) }.filter(
                Self.isAboutBehaviour
            )
            .filter {
                copies[$0.original.trimmed]?.count == 1 || $0.changed == nil && $0.original.trimmed.hasSuffix("()")
            }
            return Dictionary(grouping: all, by: \.line).sorted { $0.key < $1.key }.map { _, sameLine in
                let name: (Mistake) -> String = { "\($0.place) \($0.changed ?? "")" }
                let mistake: Mistake = dice.shuffled(sameLine, name: name, weight: \.promise)[0]
                return (mistake, mistake.promise * Self.relevance(of: mistake, to: file.lab))
            }
        }
        return dice.shuffled(choices, name: { "\($0.mistake.line) \($0.mistake.place)" }, weight: \.weight)
            .map(\.mistake)
    }

    private static func isAboutBehaviour(_ mistake: Mistake) -> Bool {
        let (function, line): (String, String) = (mistake.function.lowercased(), mistake.original.trimmed)
        return !reporting.contains(where: function.contains) && !line.contains(".log(")
            && !["assert", "precondition", "print(", "fatalError"].contains(where: line.hasPrefix)
    }

    private static func relevance(of mistake: Mistake, to lab: CourseLab) -> Double {
        let line: String = mistake.original.lowercased()
        let hits: Int = lab.checkoffWords.count(where: line.contains)
        let isInProtocol: Bool = lab.checkoffWords.contains(where: mistake.function.lowercased().contains)
        return hits == 0 ? (isInProtocol ? 0.15 : 0.03) : Double(min(hits, 2))
    }
}
