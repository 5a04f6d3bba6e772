import Foundation

/// What `labs zoo` prints: a row for each variant, and a last line.
enum KillTable {
    static func row(_ hunted: HuntResult) -> String {
        let name = hunted.bug.padding(toLength: max(34, hunted.bug.count), withPad: " ", startingAt: 0)
        if let problem = hunted.problem { return "\(name) NOT RUN: \(problem)" }
        let verdict = hunted.isRight ? rightVerdict(hunted) : verdict(hunted)
        let deaths = hunted.deaths.isEmpty ? "" : "; besides, " + hunted.deaths.joined(separator: ", and ")
        let unreached = (hunted.isRight ? hunted.unreached ?? [] : []).map { "\n    never reached in \($0)" }.joined()
        let shrunk = hunted.shrunk.map { "; \($0.words)" } ?? ""
        return "\(name) \(verdict), " + String(format: "%.1f s", hunted.seconds) + deaths + shrunk + unreached
    }

    /// What became of a bug: who found it first, and what the expected test did.
    private static func verdict(_ hunted: HuntResult) -> String {
        guard let first = hunted.killers.first, let expected = hunted.expectedTest else { return "SURVIVED" }
        var words = "killed at \(place(first))"
        var others = hunted.killers.count - 1
        if let killer = hunted.killers.first(where: { $0.test == expected }) {
            if killer.test != first.test {
                words += ", at seed \(killer.seed) by \(short(expected)) as expected"
                others -= 1
            }
        } else {
            words += ", but NOT BY \(short(expected))"
        }
        // Where only one was asked, nobody knows of others.
        if hunted.tests == 1 { return words }
        return words + (hunted.killers.count == 1 ? ", alone" : others == 0 ? "" : ", and \(others) more")
    }

    /// What became of a right solution.
    private static func rightVerdict(_ hunted: HuntResult) -> String {
        guard let first = hunted.killers.first else {
            guard let runs = hunted.runs, runs != hunted.tests * hunted.seeds else {
                return "passed \(hunted.tests) tests with \(count(hunted.seeds, "seed"))"
            }
            return "passed \(count(runs, "run")) of \(count(hunted.tests, "test"))"
        }
        let others = hunted.killers.count - 1
        return "FAILED, though it must pass: at \(place(first))" + (others == 0 ? ", alone" : ", and \(others) more")
    }

    private static func place(_ killer: HuntResult.Killer) -> String {
        "seed \(killer.seed) by \(short(killer.test)) (\(killer.property)\(killer.isWarning ? ", a warning" : ""))"
    }

    /// The last line.
    /// - Parameters:
    ///   - results: what came of all that were hunted.
    ///   - kept: how many of them are from an earlier hunt.
    static func summary(_ results: [HuntResult], kept: Int) -> String {
        let bugs = results.filter { !$0.isRight }
        let right = results.filter(\.isRight)
        var parts: [String] = []
        if !bugs.isEmpty {
            let killed = bugs.filter(\.isKilled)
            let tried = killed.compactMap(\.killers.first?.seedsTried).sorted()
            let median = tried.isEmpty ? "none" : "\(tried[tried.count / 2])"
            parts.append(
                "\(killed.count) of \(count(bugs.count, "bug")) killed; median seeds to the first kill: \(median)")
        }
        if !right.isEmpty {
            parts.append("\(right.count { $0.isAsPromised }) of \(count(right.count, "correct alternative")) passed")
        }
        let shrunk = results.compactMap(\.shrunk)
        if !shrunk.isEmpty { parts.append(ShrunkRun.summary(shrunk)) }
        if kept > 0 { parts.append("\(kept) kept from an earlier run; --afresh repeats them") }
        return parts.joined(separator: "; ")
    }

    private static func count(_ number: Int, _ what: String) -> String { "\(number) \(what)\(number == 1 ? "" : "s")" }

    private static func short(_ test: String) -> String { String(test.split(separator: "/").last ?? "") }
}
