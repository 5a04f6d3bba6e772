import Foundation
import GradePolicy

/// Compares a lab's requirements with its tests, in both directions.
struct RubricCheck {
    let rubric: Rubric
    let tests: [SurveyLine]
    /// The bounds that any test enforces.
    let audit: Set<AuditLine>
    /// The rubrics of all labs that are checked.
    let all: [Rubric]

    /// The maximum percentage of a lab's points that minor mistakes, which violate neither safety nor liveness, may
    /// cost.
    private static let slipShare: Int = 15

    /// The lab's points in the standard profile.
    var points: Int { points(of: tests) }

    /// The points that a safe and live solution can lose.
    var slipPoints: Int {
        let names = rubric.requirements.filter { $0.severity.isSlip && !rubric.advice.contains($0.number) }
            .flatMap(\.tests)
        return points(of: tests.filter { names.contains(where: TestName($0.test).matches) })
    }

    var problems: [String] { form + names + kinds + bounds + share }

    private func points(of tests: [SurveyLine]) -> Int {
        tests.reduce(0) { $0 + $1.points[Profile.standard.rawValue, default: 0] }
    }

    private var form: [String] {
        var counts: [Substring: Int] = [:]
        return rubric.requirements.flatMap { requirement -> [String] in
            counts[requirement.part, default: 0] += 1
            let number = requirement.number
            let paying: [String] = requirement.tests.filter { name in
                points(of: tests.filter { TestName($0.test).matches(name) }) > 0
            }
            let expected = "\(requirement.part).\(counts[requirement.part, default: 0])"
            return [
                number == expected ? nil : "\(number) should have the number \(expected).",
                requirement.sentence.hasSuffix(".") && !requirement.sentence.contains(". ")
                    ? nil : "\(number) is not one sentence.",
                !requirement.severity.isSlip || !requirement.tests.isEmpty && paying.count <= 2
                    ? nil : "\(number) is about a slip, so it must have a test, and at most two with points.",
                requirement.isGeneral || !(requirement.tests + requirement.alsoIn).isEmpty
                    ? nil : "no test checks \(number).",
            ].compactMap(\.self)
        }
    }

    private var names: [String] {
        let named =
            rubric.requirements.flatMap { $0.tests + $0.alsoIn } + rubric.mitTests
        let wrong = Set(named).sorted().compactMap { name -> String? in
            let count = tests.count { TestName($0.test).matches(name) }
            return count == 1 ? nil : "the name \(name) fits \(counted(count, "test")), not one."
        }
        return wrong
            + tests.filter { rubric.position(of: TestName($0.test)) == nil }.map {
                "\($0.test) checks no requirement."
            }
    }

    private var kinds: [String] {
        let sources = ["Sources/\(rubric.lab)/Grading", "Sources/\(rubric.lab)/Rules"] + graderFolders
        let raised = sources.flatMap { Kit.swiftSources(in: Kit.path($0)) }.flatMap { text in
            text.matches(of: /LabFailure\(\s*\.([a-zA-Z]+),/).map { String($0.1) }
        }
        // Include later labs, because some of this lab's checks may be used only by their tests.
        let later = all.filter { $0.lab == rubric.lab || $0.allRequirements.contains(where: isOwn) }
        let known = Set(later.flatMap(\.allRequirements).flatMap(\.kinds))
        let kinds: [String] = rubric.requirements.filter(\.isGeneral).flatMap { requirement in
            requirement.kinds.map { "\($0) in part \(requirement.part)" }
        }
        let general = Dictionary(grouping: kinds, by: \.self)
        return Set(raised).subtracting(known).sorted().map {
            "no requirement of this lab or a later one has the kind \($0)."
        }
            + general.filter { $0.value.count > 1 }.keys.sorted().map {
                "several general requirements have the kind \($0)."
            }
    }

    private func isOwn(_ requirement: Requirement) -> Bool {
        rubric.requirements.contains { $0.number == requirement.number }
    }

    private var graderFolders: [String] {
        Set(tests.compactMap { LabName(startOf: $0.test)?.folder } + ["MIT"]).map { "Tests/\(rubric.lab)/\($0)" }
    }

    private var bounds: [String] {
        let own = Set(tests.map(\.test))
        let unstated = audit.filter { own.contains($0.test) && !Self.states($0.bound, in: $0.citation.sentence ?? "") }
            .map { line in
                "\(TestName(line.test).method) enforces \(line.bound) (\(line.citation.kind)), which "
                    + (line.citation.requirement.map { "\($0) does not state." } ?? "no requirement states.")
            }
        let cited = Dictionary(grouping: audit) { $0.citation.requirement }
        let unenforced = rubric.requirements.flatMap { requirement in
            let enforced = cited[requirement.number, default: []].map(\.bound)
            return Self.numbers(in: requirement.sentence)
                .filter { number in !enforced.contains { $0.hasPrefix(number + " ") } }
                .map { "\(requirement.number) states \($0), which no test enforces." }
        }
        return unstated.sorted() + unenforced
    }

    /// Whether a sentence contains `bound`, other than as the end of a longer number.
    private static func states(_ bound: String, in sentence: String) -> Bool {
        (" " + sentence).replacingOccurrences(of: "(", with: " ").contains(" " + bound)
    }

    /// The numerals in a sentence, except labels such as the 2 in "Figure 2".
    private static func numbers(in sentence: String) -> [String] {
        let names: Set<Substring> = ["figure", "section", "lab", "rule", "term", "index", "configuration"]
        let words = sentence.lowercased().split { " ()".contains($0) }
        return words.indices.compactMap { index in
            guard words[index].first?.isNumber == true, index == 0 || !names.contains(words[index - 1]) else {
                return nil
            }
            return words[index].wholeMatch(of: /([0-9]+(?:[.,][0-9]+)*)[.,;:]?/).map { String($0.1) }
        }
    }

    private var share: [String] {
        slipPoints * 100 <= points * Self.slipShare
            ? [] : ["slips can cost more than \(Self.slipShare) % of the points: lower the points of their tests."]
    }
}
