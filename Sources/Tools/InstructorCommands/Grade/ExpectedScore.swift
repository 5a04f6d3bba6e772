import GradePolicy
import Grading

/// A submission's expected score, in a form that stays valid when tests are added: `nothing`, `all`, parts such as
/// `Lab2A, Lab2B`, or `all but` the tests that it fails.
enum ExpectedScore {
    case parts([String])
    case allBut([String])

    /// - Returns: nil if the text cannot be parsed.
    init?(_ words: String) {
        let names = words.split(whereSeparator: { " ,".contains($0) }).map(String.init)
        switch names.first {
        case "nothing" where names.count == 1: self = .parts([])
        case "all" where names.count == 1: self = .allBut([])
        case "all" where names[1] == "but" && names.count > 2: self = .allBut(Array(names.dropFirst(2)))
        case .some where names.allSatisfy { LabName($0)?.isPart == true }: self = .parts(names)
        default: return nil
        }
    }

    /// The expected points for the tests on a sheet.
    func points(of sheet: ScoreSheet) -> Int {
        sheet.lines.filter { isDeserved($0.test) }.reduce(0) { $0 + $1.test.points }
    }

    private func isDeserved(_ test: Exam.Test) -> Bool {
        switch self {
        case .parts(let parts): parts.contains(test.part)
        case .allBut(let methods): !methods.contains { test.name.hasSuffix("/" + $0) }
        }
    }
}
