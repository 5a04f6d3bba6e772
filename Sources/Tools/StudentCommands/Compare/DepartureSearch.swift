import Foundation
import GradePolicy
import RunRecord

/// The steps of a few passing runs that depart from the lab's paper.
struct DepartureSearch: Encodable {
    struct Found: Encodable {
        let test: String
        let departure: Departure
    }

    private static let testsOfEachPart: Int = 5
    private static let mostRPCs: Int = 1500

    /// The tests that were compared, each with seed 1.
    private(set) var tests: [String] = []
    /// The first departure from each rule.
    private(set) var found: [Found] = []
    private(set) var gaps: [String] = []

    /// Runs the busiest of each part's short tests again. Nil if the lab compares no steps with a paper.
    /// - Parameter part: the last part whose rules apply; nil for all.
    init?(_ grader: Grader, part: String?, after results: [ResultLine]) throws {
        let short: [ResultLine] = results.filter { $0.passed && $0.seed == 1 && $0.rpcs <= Self.mostRPCs }
            .sorted { ($1.rpcs, $0.test) < ($0.rpcs, $1.test) }
        let chosen: [String] = Dictionary(grouping: short.map(\.test)) { TestName($0).coursePart }.values
            .flatMap { $0.prefix(Self.testsOfEachPart) }.sorted()
        guard !chosen.isEmpty else { return nil }
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        let environment: [String: String] = [
            "LAB_TRACE": folder.path, "LAB_SEED": "1", Conformance.variable: "1", Conformance.partVariable: part ?? "",
        ]
        _ = try grader.start(chosen, environment: environment).finish()
        for test in chosen {
            let file: URL = folder.url(of: test.replacing("/", with: ".") + "-0x1.jsonl")
            let record: [UInt8] = Array((try? Data(contentsOf: file)) ?? Data())
            let verdict: ArraySlice<UInt8> = record[(record.dropLast().lastIndex(of: 0x0a) ?? 0)...]
            guard let result = Conformance(verdict: RecordParser.value(of: verdict)) else { continue }
            tests.append(test)
            gaps += result.gaps.filter { !gaps.contains($0) }
            for departure in result.departures where !found.contains(where: { $0.departure.rule == departure.rule }) {
                found.append(Found(test: test, departure: departure))
            }
        }
        if tests.isEmpty { return nil }
    }

    var heading: String { "Departures from the paper, in seed 1 of \(tests.count) of the tests that passed" }

    /// Groups of paragraphs.
    var blocks: [[String]] {
        let summary: String =
            found.isEmpty ? "None from the rules that were checked." : "They cost no points, and can be deliberate."
        let names: String = tests.map { TestName($0).method }.joined(separator: ", ")
        return [[summary, "The tests were \(names)."] + gaps.map { "Not checked: \($0)" }]
            + found.map { ["\(TestName($0.test).method):"] + $0.departure.paragraphs }
    }

    var lines: [String] { ["", heading] + blocks.map { $0.flatMap(Terminal.paragraph) }.joined(separator: [""]) }
}
