/// Turns runs into a score: it adds up the tests' points, scales the parts, and caps each lab in which a run violated
/// safety. Every tool that shows a score computes it here.
package struct Totals: Sendable {
    /// The combined score of a group of tests.
    package struct Sum: Sendable {
        package let name: String
        package fileprivate(set) var earned, worth: Int
        /// Neither counts the tests that were not judged.
        package let passed, tests: Int
        package let notJudged: Int
        /// What the tests that were not judged would add to `worth`, before any scaling.
        fileprivate let unjudgedWorth: Int
        /// The failed tests that keep some or all of their points.
        private let failedWithPoints: Int
        /// Those of them that keep all their points.
        private let harmless: Int
        /// Whether the cap for safety violations reduced this score.
        fileprivate var isCapped: Bool = false

        fileprivate init(_ name: String, _ items: [Item]) {
            self.name = name
            earned = items.reduce(0) { $0 + $1.earned }
            worth = items.reduce(0) { $0 + $1.worth }
            passed = items.count(where: \.isPassed)
            notJudged = items.count { $0.outcome == .notJudged }
            unjudgedWorth = items.reduce(0) { $0 + $1.unjudgedWorth }
            tests = items.count - notJudged
            failedWithPoints = items.count { $0.earned > 0 && ![.earned, .notRun].contains($0.outcome) }
            harmless = items.count { $0.earned > 0 && $0.outcome == .kept }
        }

        /// For example `Lab2A: 5 of 16 points, 1 of 4 tests`.
        package var line: String { line(mentionsCap: true) }

        package func line(mentionsCap: Bool) -> String {
            line(mentionsCap: mentionsCap, remark: "\(counted(failedWithPoints, "failed test")) still earned points")
        }

        /// `line` for a score sheet, which has room to say why failed tests have points.
        package var sheetLine: String {
            let partial: Int = failedWithPoints - harmless
            let reasons: [String?] = [
                harmless == 0 ? nil : "\(counted(harmless, "failed test")) lost no points, because no harm followed",
                partial == 0 ? nil : "\(counted(partial, "failed test")) earned points with other seeds",
            ]
            return line(mentionsCap: true, remark: reasons.compactMap(\.self).joined(separator: "; "))
        }

        private func line(mentionsCap: Bool, remark: String) -> String {
            if worth == 0, unjudgedWorth > 0 { return "\(name): not judged" }
            if worth == 0 { return "\(name): \(passed) of \(counted(tests, "test")) passed (not graded)" }
            // With both remarks, the terminal's line must still fit into 100 columns.
            let cap: String = failedWithPoints > 0 ? " (safety cap)" : " (capped, because a run violated safety)"
            return "\(name): \(earned) of \(counted(worth, "point")), \(passed) of \(counted(tests, "test"))"
                + (isCapped && mentionsCap ? cap : "") + (failedWithPoints > 0 ? "; \(remark)" : "")
        }
    }

    /// The parts in order, after the cap.
    package private(set) var parts: [Sum]
    /// All parts together, after the cap.
    package private(set) var total: Sum
    /// The score on MIT's tests, before the safety cap. Nil unless the profile is `standard` and some of these tests
    /// were graded.
    package let mit: Sum?
    /// One explanatory message for each part whose points were scaled.
    package private(set) var scalings: [String] = []
    /// One explanatory message for each lab whose score was capped for a safety violation.
    package private(set) var caps: [String] = []
    /// The first sentence of each.
    package private(set) var briefCaps: [String] = []
    /// The part of `consequences` that says where points were lost.
    package let losses: [String]
    /// The part of `consequences` that says what harm the precursors led to.
    package let harm: [String]
    /// Explains the tests' points: what the precursors led to, and where each point was lost.
    package let consequences: [String]
    /// Says how many tests were not judged, if any.
    package let omission: String?
    /// Says that the score is provisional, if seeds that have not run could change it.
    package let reservation: String?

    /// - Parameters:
    ///   - safetyCap: a percentage. Only the standard profile applies it.
    ///   - capsAllParts: see `StoredProfile.capsAllParts`.
    ///   - scales: the point total for each part that is scaled. Scaling happens before the cap.
    package init(
        _ items: [Item], profile: Profile, safetyCap: Int, capsAllParts: Bool = false, scales: [String: Int] = [:]
    ) {
        parts = Dictionary(grouping: items, by: \.part).sorted { $0.key < $1.key }.map { Sum($0.key, $0.value) }
        // A part that is worth nothing, such as a warm-up, does not count towards the total.
        let graded = Set(items.filter { $0.worth + $0.unjudgedWorth > 0 }.map(\.part))
        total = Sum("all", items.filter { graded.isEmpty || graded.contains($0.part) })
        losses = capsAllParts ? [] : Self.losses(in: items)
        harm = Self.harm(in: items)
        consequences = harm + Self.harmless(in: items) + losses
        let unsafeLabs: Set<String> = Set(items.filter(\.isUnsafe).map { Self.lab(of: $0.part) })
        // Another seed can change the points of a test that has lost none, or reveal the violation that caps its lab.
        let undecided: Int = items.count {
            $0.isCutShort
                && (!$0.hasLostRun || profile == .standard && !unsafeLabs.contains(Self.lab(of: $0.part)))
        }
        reservation =
            undecided == 0
            ? nil : "This score is provisional: \(counted(undecided, "test")) skipped seeds that could change it."
        let unjudged: Int = items.count { $0.outcome == .notJudged }
        omission =
            unjudged == 0
            ? nil : "Not judged: \(counted(unjudged, "test")), which neither the score nor its maximum includes."
        let mits = items.filter(\.isMITs)
        mit = profile == .standard && !mits.isEmpty ? Sum("MIT's tests", mits) : nil
        for index in parts.indices { if let worth = scales[parts[index].name] { scale(index, to: worth) } }
        guard profile == .standard else { return }
        let unsafeParts: Set<String> = Set(items.filter(\.isUnsafe).map(\.part))
        for lab in unsafeLabs.sorted() {
            cap(lab, at: safetyCap, firstFrom: capsAllParts ? nil : unsafeParts)
        }
    }

    private static func harm(in items: [Item]) -> [String] {
        let harmed: Int = items.count { !$0.laterHarm.isEmpty }
        let kinds: String = Set(items.flatMap(\.laterHarm)).sorted().joined(separator: ", ")
        return harmed == 0 ? [] : ["Harm followed in \(counted(harmed, "test")): \(kinds)."]
    }

    private static func harmless(in items: [Item]) -> [String] {
        let kept: Int = items.count { $0.outcome == .kept }
        return kept == 0 ? [] : ["\(counted(kept, "failed test")) lost no points, because no harm followed there."]
    }

    /// A sentence for each cause of lost points in each part, with the greatest loss first.
    private static func losses(in items: [Item]) -> [String] {
        let groups: [[Item]] = Array(
            Dictionary(grouping: items.filter { $0.earned < $0.worth }) { [$0.part, $0.outcome.cause] }.values)
        let losses: [(part: String, points: Int, cause: String, tests: Int)] = groups.map { same in
            (same[0].part, same.reduce(0) { $0 + $1.worth - $1.earned }, same[0].outcome.cause ?? "not run", same.count)
        }
        return losses.sorted { ($0.part, $1.points, $0.cause) < ($1.part, $0.points, $1.cause) }.map {
            "\($0.part) loses \(counted($0.points, "point")) in \(counted($0.tests, "test")): \($0.cause)."
        }
    }

    /// Scales a part to a new total. Earned points are rounded to the nearest integer, with halves rounded up.
    private mutating func scale(_ index: Int, to fullWorth: Int) {
        let part = parts[index]
        guard part.worth > 0 else { return }
        // The tests that were not judged take their share with them.
        let usual: Int = part.worth + part.unjudgedWorth
        let worth: Int = (2 * part.worth * fullWorth + usual) / (2 * usual)
        guard part.worth != worth else { return }
        let earned = (2 * part.earned * worth + part.worth) / (2 * part.worth)
        parts[index].earned = earned
        parts[index].worth = worth
        total.earned += earned - part.earned
        total.worth += worth - part.worth
        scalings.append(
            "\(part.name) is scaled: \(part.earned) of \(part.worth) points count as \(earned) of \(worth).")
    }

    /// Lowers a lab to a percentage of its points. Its parts still add up to the total.
    /// - Parameter unsafeParts: the parts that pay first; nil if all pay in proportion.
    private mutating func cap(_ lab: String, at percent: Int, firstFrom unsafeParts: Set<String>?) {
        let indices: [Int] = parts.indices.filter { Self.lab(of: parts[$0].name) == lab }
        let earned: Int = indices.reduce(0) { $0 + parts[$1].earned }
        let worth: Int = indices.reduce(0) { $0 + parts[$1].worth }
        let limit: Int = worth * percent / 100
        guard earned > limit else { return }
        total.earned -= earned - limit
        total.isCapped = true
        let reason: String =
            "\(lab) is capped at \(percent) % because a run violated safety: \(counted(limit, "point")), not \(earned)."
        briefCaps.append(reason)
        guard let unsafeParts else {
            deduct(earned - limit, from: indices)
            return caps.append(reason)
        }
        let before: [Sum] = parts
        let unsafe: [Int] = indices.filter { unsafeParts.contains(parts[$0].name) }
        let first: Int = min(earned - limit, unsafe.reduce(0) { $0 + parts[$1].earned })
        deduct(first, from: unsafe)
        deduct(earned - limit - first, from: indices.filter { !unsafe.contains($0) })
        let shares: [String] = indices.filter { parts[$0].isCapped }.map {
            "\(before[$0].earned - parts[$0].earned) from \(parts[$0].name)"
        }
        caps.append("\(reason) That takes \(shares.joined(separator: ", ")).")
    }

    /// Takes points from some parts, in proportion to what they have earned.
    private mutating func deduct(_ points: Int, from indices: [Int]) {
        guard points > 0 else { return }
        let earned: Int = indices.reduce(0) { $0 + parts[$1].earned }
        let left: Int = earned - points
        var before: Int = 0
        for index in indices {
            let after: Int = before + parts[index].earned
            parts[index].earned = after * left / earned - before * left / earned
            parts[index].isCapped = parts[index].earned < after - before
            before = after
        }
    }

    /// `Lab2` for `Lab2A`. Tests that belong to no part are a lab of their own.
    private static func lab(of part: String) -> String { LabName.lab(of: part) ?? part }
}

/// For example `1 seed` or `10 seeds`.
package func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }
