import Foundation

/// The output of `labs zoo`: a row for each variant, and a summary.
enum KillTable {
    static func row(_ result: VariantResult) -> String {
        let name = result.bug.leftAligned(in: 34)
        if let problem = result.problem { return "\(name) NOT RUN: \(problem)" }
        let verdict: String =
            result.earnings.map(Self.verdict)
            ?? (result.isAlternative ? alternativeVerdict(result) : Self.verdict(result))
        let deaths = result.deaths.isEmpty ? "" : "; besides, " + result.deaths.joined(separator: ", and ")
        let unreached = (result.isAlternative ? result.unreached ?? [] : []).map { "\n    never reached in \($0)" }
            .joined()
        let shrunk = result.shrunk.map { "; \($0.words)" } ?? ""
        let harm: String =
            result.harm.map { $0.isEmpty ? "; no harm seen" : "; harm: " + $0.joined(separator: ", ") } ?? ""
        return "\(name) \(verdict), " + String(format: "%.1f s", result.seconds)
            + "\(deaths)\(harm)\(shrunk)\(unreached)"
    }

    /// A bug's result: which test caught it first, and whether the expected test did.
    private static func verdict(_ result: VariantResult) -> String {
        guard let first = result.killers.first, let expected = result.expectedTest else { return "SURVIVED" }
        var words = "killed at \(place(first))"
        var others = result.killers.count - 1
        if let killer = result.killers.first(where: { $0.test == expected }) {
            if killer.test != first.test {
                words += ", at seed \(killer.seed) by \(short(expected)) as expected"
                others -= 1
            }
        } else {
            words += ", but NOT BY \(short(expected))"
        }
        // If only one test ran, it is unknown whether others would catch the bug.
        if result.tests == 1 { return words }
        return words + (result.killers.count == 1 ? ", alone" : others == 0 ? "" : ", and \(others) more")
    }

    private static func verdict(_ earnings: VariantResult.Earnings) -> String {
        "earned \(earnings.earned) of \(count(earnings.worth, "point"))"
            + (earnings.isWithinLimit ? "" : ", MORE THAN \(earnings.limit) %")
            + (earnings.tests.isEmpty ? "" : ", in " + earnings.tests.map(short).joined(separator: ", "))
    }

    /// A correct alternative's result.
    private static func alternativeVerdict(_ result: VariantResult) -> String {
        guard let first = result.killers.first else {
            guard let runs = result.runs, runs != result.tests * result.seeds else {
                return "passed \(result.tests) tests with \(count(result.seeds, "seed"))"
            }
            return "passed \(count(runs, "run")) of \(count(result.tests, "test"))"
        }
        let others = result.killers.count - 1
        return "FAILED, though it must pass: at \(place(first))" + (others == 0 ? ", alone" : ", and \(others) more")
    }

    private static func place(_ killer: VariantResult.Killer) -> String {
        "seed \(killer.seed) by \(short(killer.test)) (\(killer.property)\(killer.isWarning ? ", a warning" : ""))"
    }

    /// The last line.
    /// - Parameters:
    ///   - results: the results of all variants.
    ///   - kept: how many of them came from the cache.
    static func summary(_ results: [VariantResult], kept: Int) -> String {
        let bugs = results.filter { $0.expectedTest != nil }
        let right = results.filter(\.isAlternative)
        var parts: [String] = []
        if !bugs.isEmpty {
            let killed = bugs.filter(\.isKilled)
            let tried = killed.compactMap(\.killers.first?.seedsTried).sorted()
            let median = tried.isEmpty ? "none" : "\(tried[tried.count / 2])"
            parts.append(
                "\(killed.count) of \(count(bugs.count, "bug")) killed; median seeds to the first kill: \(median)")
        }
        if !right.isEmpty {
            parts.append("\(right.count { $0.isAsExpected }) of \(count(right.count, "correct alternative")) passed")
        }
        let unfinished: [VariantResult] = results.filter { $0.earnings != nil }
        if !unfinished.isEmpty {
            let total: String = count(unfinished.count, "unfinished solution")
            parts.append("\(unfinished.count { $0.isAsExpected }) of \(total) earned little")
        }
        let harm: [[String]] = results.compactMap(\.harm)
        if !harm.isEmpty {
            parts.append("\(harm.count { !$0.isEmpty }) of \(count(harm.count, "unsafe bug")) did harm")
        }
        let shrunk = results.compactMap(\.shrunk)
        if !shrunk.isEmpty { parts.append(ShrunkRun.summary(shrunk)) }
        if kept > 0 { parts.append("\(kept) kept from an earlier run; --afresh repeats them") }
        return parts.joined(separator: "; ")
    }

    private static func count(_ number: Int, _ what: String) -> String { "\(number) \(what)\(number == 1 ? "" : "s")" }

    private static func short(_ test: String) -> String { String(test.split(separator: "/").last ?? "") }
}
