import Foundation
import KitSupport
import RunRecord

/// One test in the terminal's list: a mark, its name, and either its figures or what went wrong.
struct TestRow {
    enum Mark: String {
        case passed = "✓"
        case failed = "✗"
        case warned = "!"
        case skipped = "-"
    }

    let test: String
    let mark: Mark
    /// The most important first. Those that do not fit are left out.
    var cells: [String] = []

    /// - Parameter nameWidth: that of the longest name in the list.
    func line(in style: TerminalStyle, nameWidth: Int) -> String {
        let name: String = TestName(test).method.description.escaped
        let start: String = name + "".leftAligned(in: min(nameWidth, max(style.width - 42, 24)) - name.columns)
        let room: Int = style.width - start.columns - 6
        let all: [String] = cells.indices.map { cells[...$0].joined(separator: mark == .passed ? "" : ", ") }
        let role: TerminalStyle.Role =
            switch mark {
            case .passed: .passed
            case .failed: .failed
            case .warned: .warned
            case .skipped: .figures
            }
        let head: String = "  \(style.paint(mark.rawValue, role)) "
        guard let text = all.last(where: { $0.columns <= room }) else {
            // A figure can be missed, but the cause of a failure cannot.
            guard mark != .passed, let cause = cells.first else { return head + name }
            let fits: Bool = name.columns + cause.columns + 6 <= style.width
            return head + name + (fits ? "  " + cause : "\n    " + TerminalStyle.clipped(cause, to: style.width - 4))
        }
        return head + start + "  " + ([.passed, .skipped].contains(mark) ? style.paint(text, .figures) : text)
    }
}

extension TestRow {
    /// The row of a test whose first failed run is all that is known of it.
    init(_ test: String, failedBy verdict: RunVerdict) {
        let seed: String = "seed \(LabEnvironment.name(ofSeed: verdict.seed))"
        self.init(
            test: test, mark: Self.mark(of: verdict), cells: Self.cause(of: verdict, in: test, followedBy: [seed]))
    }

    init(_ test: FinishedTest) {
        let (name, verdicts): (String, [RunVerdict]) = (test.entry.test, test.verdicts)
        let isUnpaid: Bool = verdicts.allSatisfy { $0.missingWork != nil }
        if test.shown.finding != nil {
            let failures: Int = verdicts.count { $0.failure != nil }
            // The score names the harm that a precursor led to.
            let harm: LabFailure.Kind? = verdicts.lazy.filter { $0.restOfTest != nil }.compactMap(\.harm).first
            var remarks: [String] = harm.map { ["then \($0.rawValue)"] } ?? []
            if failures < verdicts.count { remarks.append("\(failures) of \(verdicts.count) seeds") }
            if verdicts.allSatisfy(\.earnsPoints), !isUnpaid, test.entry.points > 0 {
                remarks.append("keeps its points")
            }
            let cells: [String] = Self.cause(of: test.shown, in: name, followedBy: remarks)
            self.init(test: name, mark: Self.mark(of: test.shown), cells: cells)
        } else if isUnpaid, let absence = test.shown.missingWork {
            self.init(test: name, mark: .warned, cells: ["passes, but earns no points", "because \(absence)"])
        } else if case let kinds = test.entry.warnings.map(\.citation.kind).uniqued(), let first = kinds.first {
            self.init(test: name, mark: .warned, cells: ["warning: \(first)"] + kinds.dropFirst())
        } else {
            self.init(test: name, mark: .passed, cells: Self.figures(of: verdicts))
        }
    }

    private static func mark(of failed: RunVerdict) -> Mark { failed.failure?.kind == .notJudged ? .warned : .failed }

    private static func cause(of verdict: RunVerdict, in test: String, followedBy remarks: [String]) -> [String] {
        guard verdict.beginning == nil, let citation = verdict.finding?.citation else { return ["needs your code"] }
        if citation.isNotJudged { return [citation.title] + remarks }
        // The list shows a test under the first step that runs it, which may only want to see it fail.
        guard citation.canBeExpected, let due = LabPage.of(test)?.step(of: test)?.number,
            due > TestList.step(of: test)?.number ?? .max
        else { return [citation.kind.escaped] + remarks }
        return [citation.kind.escaped, "due in step \(due)"] + remarks
    }

    /// Those of an average run, in columns.
    private static func figures(of verdicts: [RunVerdict]) -> [String] {
        func average(_ value: (RunStatistics) -> Double) -> Double {
            verdicts.reduce(0) { $0 + value($1.statistics) } / Double(verdicts.count)
        }
        let commits: Int = Int(average { Double($0.commits) }.rounded())
        return [
            String(format: "%6.1f s virtual", average(\.virtualSeconds)),
            String(format: " %7.0f RPCs", average { Double($0.rpcs) }),
            String(format: " %7.1f kB", average { Double($0.bytes) } / 1000),
        ] + (commits == 0 ? [] : ["\(commits)".rightAligned(in: 6, gap: 1) + " committed"])
    }
}
