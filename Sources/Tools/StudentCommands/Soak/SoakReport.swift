import BuildLayout
import Experiments
import Foundation
import RunRecord

/// The final report of `labs soak`: a line for each test, and each distinct failure.
struct SoakReport {
    /// The number of failure kinds that are described in full.
    private static let most = 8

    let tallies: [Tally]
    let failures: [KeptFailures.Name: KeptFailures.Known]

    var runs: Int { tallies.reduce(0) { $0 + $1.share.runs } }
    var tests: Int { tallies.filter { $0.share.runs > 0 }.count }
    var hasFailed: Bool { !failures.isEmpty }

    var text: String { (table + words + [""]).joined(separator: "\n") }

    private var table: [String] {
        let tried = tallies.filter { $0.share.runs > 0 }
        let width = tried.map { Self.method(of: $0.test).count }.max() ?? 0
        let space = String(repeating: " ", count: width)
        var lines = ["", "  \(space)        failed   of all seeds, with 95 % confidence"]
        var part = ""
        for tally in tried {
            let name = String(tally.test.prefix { $0 != "." }.replacing(/Tests$/, with: ""))
            if name != part { lines.append(name) }
            part = name
            lines.append(Self.line(for: tally, width: width))
        }
        return lines
    }

    private static func line(for tally: Tally, width: Int) -> String {
        let method = method(of: tally.test).fitted(to: width)
        let count = "\(tally.share.hits)/\(tally.share.runs)".rightAligned(in: 14)
        let rules = tally.rules.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map(\.key).joined(separator: ", ")
        let interval = tally.share.words.fitted(to: 18)
        let line = "  \(method)\(count)   \(rules.isEmpty ? tally.share.words : interval + rules)"
        return tally.share.hits > 0 && Terminal.isColoured ? "\u{1b}[31m\(line)\u{1b}[0m" : line
    }

    private static func method(of test: String) -> String { String(test.split(separator: "/").last ?? test[...]) }

    /// Describes each kind of failure, using its shortest run.
    private var words: [String] {
        guard hasFailed else { return [] }
        let sorted = failures.sorted { ($0.value.steps, $0.value.path) < ($1.value.steps, $1.value.path) }
        var lines = ["", "The shortest run of each failure is saved, and will run first next time:"]
        var rules: Set<String> = []
        for (name, failure) in sorted where rules.insert(name.rule).inserted {
            guard rules.count <= Self.most else { continue }
            let others = sorted.filter { $0.key.rule == name.rule }.count - 1
            let elsewhere = others == 0 ? "" : others == 1 ? ", and in another test" : ", and in \(others) other tests"
            let seed = String(failure.seed, radix: 16)
            lines.append("  \(name.rule) in \(Self.method(of: name.test)), seed 0x\(seed)\(elsewhere)")
            lines += ColumnText.wrapped(failure.message, to: 110).prefix(3).map { "    \($0)" }
        }
        if rules.count > Self.most {
            lines.append("  and \(rules.count - Self.most) more kinds of failure: see .labs/failures")
        }
        let command: String = SuggestedCommand(labs: ["replay", sorted[0].value.path], in: .ofLabs).line
        return lines + ["To replay the first failure, run:", command]
    }
}
