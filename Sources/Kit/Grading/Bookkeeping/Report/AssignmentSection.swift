import GradePolicy
import Grading

/// The part of the class page that shows one assignment.
struct AssignmentSection {
    let summary: ClassSummary
    /// Its position on the page. Anchors are made of numbers, never of students' text.
    let number: Int

    /// How many findings, tests, flagged tests and open grades are shown before the rest is folded away.
    private static let shown: (findings: Int, tests: Int, flags: Int, names: Int) = (6, 25, 3, 10)

    var title: String { summary.title.capped }
    private var sheets: [ScoreSheet] { summary.sheets }

    var markup: Markup {
        let profiles = Set(sheets.map(\.profileLabel)).sorted().joined(separator: " and ").capped
        let seeds = Set(sheets.map(\.seeds)).sorted().map { counted($0, "seed") }.joined(separator: " or ")
        let count: Int = sheets.count { !$0.isSetAside }
        let items: [Markup] = (openGrades + warnings + flags).map { "<li>\($0)</li>" }
        return """
            <section id="a\(number)"><div class="head"><h2>\(title)</h2>
            <p>\(summary.gradedCount) of \(counted(count, "submission")) graded, with \(seeds) for each test \
            (profile \(profiles)). <a href="#a\(number)-sheets">Score sheets</a></p></div>
            <ul class="flags">\(items)</ul>
            \(summary.gradedCount > 0 ? [figures] : [])\(identical)\(notGraded)\(students)</section>

            """
    }

    private var figures: Markup { "<div class=\"columns\">\(distribution)\(findings)</div>\(tests)" }

    // MARK: - Flags

    private var openGrades: [Markup] {
        let open: [Int] = sheets.indices.filter { sheets[$0].isOpen && !sheets[$0].isSetAside }
        guard !open.isEmpty else { return [] }
        let rest: Int = open.count - Self.shown.names
        return [
            """
            <b>\(counted(open.count, "submission")) with an open grade:</b> <span class="names">\
            \(links(to: Array(open.prefix(Self.shown.names))))</span>\(rest > 0 ? "and \(rest) more" : "")<br>\
            An open grade is not exported. The output of labs report says how to settle it.
            """
        ]
    }

    private var warnings: [Markup] {
        summary.warnings.map {
            "<b>\($0.headline.capped)</b>: \($0.detail.capped)<br>\(Markup.prose($0.remedy.capped))"
        }
    }

    private var flags: [Markup] {
        let failed = summary.tests.filter(\.isFailedByNearlyAll)
        let advice = "Check the test, and that the course has covered it."
        var flags: [Markup] = failed.map {
            "<b>Nearly everyone fails \(method(of: $0))</b>: \($0.failed) of \($0.ran). \(advice)"
        }
        if failed.count > Self.shown.flags {
            flags = [
                """
                <b>Nearly everyone fails <a href="#a\(number)-tests">\(failed.count) tests</a></b>. Check the tests, \
                and that you graded the right part and download.
                """
            ]
        }
        if summary.isMixed {
            flags.append("<b>The submissions were not all graded alike.</b> Run labs grade on the whole class again.")
        }
        if !summary.identical.isEmpty {
            flags.append(
                """
                <b>\(summary.identical.joined().count) submissions are identical to another</b>, in \
                <a href="#a\(number)-identical">\(counted(summary.identical.count, "group"))</a>.
                """)
        }
        let statuses = Dictionary(
            grouping: sheets.filter { $0.status != .graded && !$0.isSetAside }, by: \.status.rawValue)
        if !statuses.isEmpty {
            let counts = statuses.sorted { $0.key < $1.key }.map { "\($0.value.count) \($0.key)" }
            flags.append(
                """
                <b>Not graded:</b> <a href="#a\(number)-ungraded">\(counts.joined(separator: ", "))</a>. \
                The figures leave these out.
                """)
        }
        return flags
    }

    // MARK: - Figures

    private var distribution: Markup {
        guard let median = summary.median, let mean = summary.mean else {
            return "<div class=\"card\"><h3>Scores</h3><p>These tests carry no points.</p></div>"
        }
        let counts = summary.histogram
        let highest = counts.max() ?? 1
        let bars: [Markup] = counts.enumerated().map { tenth, count in
            let label = tenth == 10 ? "100" : "\(tenth * 10)–\(tenth * 10 + 9)"
            return "<div>\(count)<i style=\"height:\(count * 200 / highest)px\"></i><small>\(label)</small></div>"
        }
        return """
            <div class="card"><h3>Scores <small>submissions by percentage earned</small></h3>
            <div class="figures"><span><b>\(Int(median.rounded()))%</b>median</span>\
            <span><b>\(Int(mean.rounded()))%</b>mean</span><span><b>\(counts[10])</b>with full points</span>\
            <span><b>\(sheets.count { $0.counts && $0.worstSeverity == .safety })</b>unsafe</span></div>
            <div class="histogram">\(bars)</div></div>
            """
    }

    private var findings: Markup {
        let total = summary.gradedCount
        let rows: [Markup] = summary.findings.map { finding in
            let harm: [(String, [Int])] = finding.harm.sorted { $0.key < $1.key }
                .map { ("Led to \($0.key.capped)", $0.value.sorted()) }
            let harmTags: [Markup] = harm.map { "<span class=\"tag alarm\">\($0.0) (\($0.1.count))</span> " }
            let lists: [Markup] = ([("Failed a test", finding.failed)] + harm + [("Only warned", finding.warned)])
                .filter { !$0.1.isEmpty }.map { "<p class=\"names\">\($0.0) (\($0.1.count)): \(links(to: $0.1))</p>" }
            let warned: [Markup] = finding.warned.isEmpty ? [] : ["<br><small>\(finding.warned.count) warned</small>"]
            return """
                <details class="finding"><summary><span><b>\(finding.title.capped)</b> \
                \(tag(finding.severity)) \(harmTags)\(Markup.prose(finding.sentence?.capped ?? ""))</span>\
                \(bar(finding.failed.count, of: total))<span class="number"><b>\(finding.failed.count)</b> \
                <span class="muted">(\(percent(finding.failed.count, of: total)))</span>\(warned)</span></summary>\
                \(lists)</details>

                """
        }
        let rest = Array(rows.dropFirst(Self.shown.findings))
        return """
            <div class="card"><h3>Most violated requirements <small>submissions that failed a test; click for names\
            </small></h3>\(rows.isEmpty ? ["<p>None was violated.</p>"] : Array(rows.prefix(Self.shown.findings)))\
            \(folded("\(rest)", count: rest.count))</div>
            """
    }

    private var tests: Markup {
        let sentences = Dictionary(uniqueKeysWithValues: summary.findings.map { ($0.title, $0.sentence ?? "") })
        let rows: [Markup] = summary.tests.map { test in
            let isSuspect: Bool = summary.warnings.contains { $0.test.name == test.test.name }
            var tags: [Markup] = test.test.isHidden ? [" <span class=\"tag\">hidden</span>"] : []
            if isSuspect { tags.append(" <span class=\"tag alarm\">faulty</span>") }
            let row: Markup = isSuspect || test.isFailedByNearlyAll ? "<tr class=\"flagged\">" : "<tr>"
            let cause: Markup =
                test.commonestFailure.map { title, count in
                    let sentence = sentences[title]?.capped ?? ""
                    return """
                        <b>\(title.capped)</b> (\(count)) \
                        <small title="\(sentence.replacing("`", with: ""))">\(Markup.prose(sentence))</small>
                        """
                } ?? ""
            return """
                \(row)<td>\(method(of: test))\(tags)<td class="number">\(test.test.points)\
                <td>\(bar(test.passed, of: test.ran))<td class="number"><b>\(percent(test.passed, of: test.ran))</b>\
                <td class="number muted">\(test.passed) of \(test.ran)<td>\(cause)

                """
        }
        func table(_ rows: ArraySlice<Markup>) -> Markup {
            """
            <table><col style="width:35%"><col style="width:5%"><col style="width:11%"><col style="width:5%">\
            <col style="width:8%"><tr><th>Test<th class="number">Points<th colspan="3">Passed<th>Most common failure
            \(Array(rows))</table>
            """
        }
        let rest = rows.dropFirst(Self.shown.tests)
        return """
            <div class="card" id="a\(number)-tests"><h3>Tests <small>lowest pass rate first</small></h3>
            \(table(rows.prefix(Self.shown.tests)))\(folded(table(rest), count: rest.count))</div>

            """
    }

    // MARK: - Submissions

    private var identical: Markup {
        let unknown = summary.uncompared
        guard !summary.identical.isEmpty || unknown > 0 else { return "" }
        let groups: [Markup] = summary.identical.map { group in
            let score = score(of: sheets[group[0]])
            return "<p class=\"names\"><b>\(group.count) with \(score)</b>: \(links(to: group))</p>"
        }
        let caveat: Markup =
            "<p class=\"muted\">Not compared: \(counted(unknown, "record")) of an earlier version of Quorum.</p>"
        return """
            <div class="card" id="a\(number)-identical"><h3>Identical submissions <small>the same files, as with \
            a team, the unchanged skeleton or a copy</small></h3>\(groups)\(unknown > 0 ? [caveat] : [])</div>

            """
    }

    private var notGraded: Markup {
        let rows: [Markup] = sheets.enumerated().filter { $1.status != .graded && !$1.isSetAside }.map { index, sheet in
            let other: String =
                sheet.isComplete ? "\(sheet.whyNoScore ?? "")." : "Grading is still running, or was interrupted."
            let reason = sheet.obstacle?.sentences.first ?? other
            return "<p class=\"names\">\(links(to: [index]))\(Markup.prose(reason))</p>"
        }
        return rows.isEmpty ? "" : "<div class=\"card\" id=\"a\(number)-ungraded\"><h3>Not graded</h3>\(rows)</div>\n"
    }

    private var students: Markup {
        let rows: [Markup] = sheets.enumerated().map { index, sheet in
            var seen: Set<String> = []
            let mistakes: [ScoreSheet.Line.Mistake] = sheet.failedLines.flatMap(\.mistakes)
            let harmful: [String] = mistakes.filter { $0.harm != nil }.map(\.title)
            let titles: [String] = mistakes.filter { $0.harm != nil || !harmful.contains($0.title) }
                .map { $0.title + ($0.harm.map { " (led to \($0))" } ?? "") }.filter { seen.insert($0).inserted }
            let total = sheet.totals.total
            let adjusted: Markup = sheet.adjustedResult.map { " <span class=\"tag\">adjusted: \($0)</span>" } ?? ""
            let open: Markup = sheet.isOpen && !sheet.isSetAside ? " <span class=\"tag alarm\">open</span>" : ""
            let status: String = sheet.exclusion.map { "not counted: \($0)" } ?? sheet.status.rawValue
            let result: Markup =
                sheet.counts
                ? """
                <span class="number">\(total.earned) of \(total.worth)</span>\(bar(total.earned, of: total.worth))\
                <span>\(tag(sheet.worstSeverity)) \(titles.joined(separator: ", ").capped)</span>
                """ : "<span class=\"number\">–</span><span></span><span>\(status)</span>"
            return """
                <details class="student" data-name="\(name(of: sheet)) \(sheet.name)">\
                <summary><span>\(name(of: sheet))\(adjusted)\(open)</span>\(result)</summary>\
                <pre id="a\(number)-s\(index)">\(TextSheet.render(sheet))</pre></details>

                """
        }
        return "<div class=\"card\" id=\"a\(number)-sheets\"><h3>Score sheets</h3>\n\(rows)</div>"
    }

    // MARK: - Pieces

    private func method(of test: ClassSummary.Test) -> String {
        ((summary.parts.count > 1 ? "\(test.test.part) " : "") + TestName(test.test.name).method).capped
    }

    /// The names of the students who get the grade, because the submission may be called `submission_4711`.
    private func name(of sheet: ScoreSheet) -> String {
        let students = sheet.outcomes?.map(\.student) ?? []
        return (students.isEmpty ? sheet.name : students.joined(separator: " and ")).capped
    }

    private func score(of sheet: ScoreSheet) -> String {
        sheet.status == .graded ? "\(sheet.points) of \(sheet.maximum) points" : "no grade"
    }

    private func links(to indices: [Int]) -> [Markup] {
        indices.map { "<a href=\"#a\(number)-s\($0)\">\(name(of: sheets[$0]))</a> " }
    }

    /// A rounded percentage that is 0% or 100% only if that is exact.
    private func percent(_ count: Int, of total: Int) -> String {
        let rounded = (200 * count + total) / (2 * total)
        return "\(count == 0 || count == total ? rounded : min(99, max(1, rounded)))%"
    }

    private func bar(_ count: Int, of total: Int) -> Markup {
        "<span class=\"bar\"><i style=\"width:\(count * 100 / max(1, total))%\"></i></span>"
    }

    private func tag(_ severity: Severity?) -> Markup {
        severity.map { "<span class=\"tag\($0 == .safety ? " alarm" : "" as String)\">\($0.rawValue)</span>" } ?? ""
    }

    private func folded(_ rest: Markup, count: Int) -> Markup {
        count == 0 ? "" : "<details class=\"more\"><summary>\(count) more</summary>\(rest)</details>"
    }
}
