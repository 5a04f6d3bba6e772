import Diagnosis
import Foundation
import KitSupport
import RunRecord
import Simulation

/// The text that a student reads about a test. A pass is one line. A failure gives the problem, the requirement and
/// what to check, followed by the evidence and the commands that replay the run.
enum Report {
    /// The line for a test that passed, with the figures of an average run.
    /// - Parameter elapsed: the test's real time. Runs can be parallel, so their times may add up to more.
    package static func passed(_ results: [RunResult], test: String, elapsed: Duration? = nil) -> String {
        let method = test.split(separator: "/").last.map(String.init) ?? test
        func average(_ value: (RunResult) -> Double) -> Double {
            results.reduce(0) { $0 + value($1) } / Double(results.count)
        }
        let wall: Double = elapsed.map { $0 / .milliseconds(1) } ?? results.reduce(0) { $0 + $1.wallMilliseconds }
        let name = method.leftAligned(in: 24)
        let columns = [
            decimal(average { $0.virtualSeconds }, 1) + " s virtual",
            counted(results[0].servers, "server"),
            whole(average { Double($0.rpcs) }) + " RPCs",
            bytes(average { Double($0.bytes) }),
            whole(average { Double($0.commits) }) + " commits",
            results.count == 1 ? "1 seed" : "\(results.count) seeds",
            decimal(wall, wall < 10 ? 1 : 0) + " ms",
        ]
        let marks = results.reduce(into: [:]) { $0.merge($1.marks) { $0 || $1 } }
        let missed = marks.filter { !$0.value }.keys.sorted().flatMap {
            wrapped("note: no run reached this situation, so it is untested, which costs no points: \($0)", indent: 2)
        }
        let absence: String? = results.allSatisfy { $0.missingWork != nil } ? results[0].missingWork : nil
        let unpaid: [String] = absence.map { wrapped("note: it earns no points, because \($0)", indent: 2) } ?? []
        return (["\(name) passed: " + columns.joined(separator: ", ")] + (absence == nil ? missed : unpaid)).joined(
            separator: "\n")
    }

    /// The last events of a run that passed, for `LAB_EVENTS`.
    package static func events(of result: RunResult, among results: Int) -> String {
        let which = results == 1 ? "" : ", the first of \(results)"
        let seed = LabEnvironment.name(ofSeed: result.seed)
        return (["  The last events of seed \(seed)\(which):"] + result.events.map { "    \($0.plain)" })
            .joined(separator: "\n")
    }

    /// The text for a test that is itself at fault. The run's events would only distract from that.
    static func broken(_ results: [RunResult], first: RunResult, test: String) -> String {
        guard let failure = first.failure else { return "" }
        var facts: [(String, String)] = [("Problem", failure.message)]
        if let check = failure.question { facts.append(("Check", check)) }
        var lines: [String] = ["\(test) failed: testError (a mistake in the test)", ""]
        lines += (facts + seeds(of: results)).flatMap { paragraph($0.0, $0.1.plain) }
        lines += ["", "  Replay it with:", TestCommand.replay(test, seed: first.seed).line]
        return lines.joined(separator: "\n")
    }

    private static func restOfTest(of result: RunResult) -> [(String, String)] {
        result.restOfTest.map { [("Afterwards", $0.sentence)] } ?? []
    }

    /// The seeds that failed, if several ran.
    private static func seeds(of results: [RunResult]) -> [(String, String)] {
        guard results.count > 1 else { return [] }
        let failures = results.filter { $0.failure != nil }
        let seeds = failures.prefix(8).map { LabEnvironment.name(ofSeed: $0.seed) }.joined(separator: " ")
        return [("Seeds", "\(failures.count) of \(results.count) failed: \(seeds)\(failures.count > 8 ? " …" : "")")]
    }

    /// The text for a test that failed.
    /// - Parameters:
    ///   - results: the runs, in the order of their seeds.
    ///   - first: the one to explain.
    ///   - leftOut: how many seeds were not run, because those that failed took long.
    ///   - test: `Target.Class/method`.
    ///   - verb: follows the test's name in the first line.
    ///   - description: what the test does.
    ///   - source: where the test's scenario begins.
    ///   - causes: the events to show; nil for the last ones of the trace.
    ///   - diagnosis: what a replay has shown about a service.
    ///   - hasCommands: whether to end with the commands that repeat the run.
    package static func failed(
        _ results: [RunResult], first: RunResult, leftOut: Int = 0, test: String, verb: String = "failed",
        description: String? = nil, source: SourceLine? = nil, causes: Causes? = nil,
        diagnosis: ServiceDiagnosis? = nil, hasCommands: Bool = true
    ) -> String {
        guard let failure = first.failure, let citation = first.finding?.citation else { return "" }
        var facts: [(String, String)] = description.map { [("Test", $0)] } ?? []
        if let source {
            facts.append(("Scenario", "\(source.file.trimmingPrefix(LabEnvironment.kit + "/")):\(source.line)"))
        }
        facts.append(("Problem", failure.message))
        if let number = citation.requirement {
            facts.append(("Requirement", "\(number): \(citation.sentence ?? "")"))
        }
        let isStory: Bool = isStory(diagnosis)
        let clues: [Clue] = diagnosis?.clues ?? []
        facts += clues.map { ("Hint", $0.fact) }
        // A check's own question lists every usual cause, so one that follows from this run replaces it.
        let questions: [String] =
            clues.map(\.question) + (isStory && !clues.isEmpty ? [] : [failure.question].compactMap(\.self))
        // A student who has written nothing yet has no code to check.
        let check: String = first.beginning?.sentence ?? questions.joined(separator: " ")
        if !check.isEmpty { facts.append(("Check", check)) }
        if let section = failure.section {
            let isOfPaper = !section.hasPrefix("step")
            let part = section.first?.isNumber == true ? "section \(section)" : section
            facts.append((isOfPaper ? "Paper" : "See", "\(part) of \(first.paper)"))
        }
        facts += restOfTest(of: first)
        // An earlier warning often reveals the cause.
        facts += first.warnings.prefix(isStory ? 1 : 3).map {
            ("Warning", "\(words(for: $0)) \($0.failure.question ?? "")")
        }
        facts += (first.hints + (isStory ? [] : causes?.hints ?? [])).map { ("Hint", $0) }
        if !failure.nodes.isEmpty {
            facts.append(("Machines", failure.nodes.map { first.names[$0] }.joined(separator: ", ")))
        }
        if let term = failure.term { facts.append(("Term", "\(term)")) }
        if let index = failure.index { facts.append(("Index", "\(index)")) }
        // A crash or block that was seen only from outside the run has no virtual time.
        if ![.blocked, .crashed].contains(failure.kind) || failure.virtualTime > 0 {
            let beginning = failure.since.map { "; the problem began at \($0)" } ?? ""
            let time: VirtualTime = VirtualTime(nanoseconds: first.nanoseconds(failure.virtualTime))
            facts.append(("Time", "\(time) of virtual time" + beginning))
        }
        // The options are the seed's choices, whereas a story shows the test's own faults too.
        let options: String =
            isStory
            ? first.options.replacing(", nothing else goes wrong", with: "") + "; the test may add faults"
            : first.options
        facts.append(("Run", "seed \(LabEnvironment.name(ofSeed: first.seed)), \(options)"))
        facts += seeds(of: results)
        if leftOut > 0 {
            let seeds = leftOut == 1 ? "1 more seed was" : "\(leftOut) more seeds were"
            facts.append(("Skipped", "\(seeds) not run, because enough seeds had failed"))
        }
        var lines = ["\(test) \(verb): \(failure.kind.rawValue) (\(citation.severity.rawValue))", ""]
        var ending: [String] = first.picture.map { ["", "  The timeline of this run:", $0] } ?? []
        if hasCommands { ending += commands(for: first, among: results, test: test, isBrief: isStory) }
        if isStory, let diagnosis {
            // The story names the machines and the times itself.
            facts.removeAll { ["Paper", "Machines", "Term", "Index", "Time", "Skipped"].contains($0.0) }
            lines +=
                facts.flatMap { paragraph($0.0, $0.1.plain, width: LineWidth.ofStory) } + (first.backtrace?.text ?? [])
            ending = [""] + ending.filter { !$0.isEmpty }
            // A narrow terminal gets more lines instead of less evidence.
            let height: Int = storyHeight * LineWidth.widestStory / LineWidth.ofStory - lines.count - ending.count
            return (lines + diagnosis.lines(width: LineWidth.ofStory, height: height) + ending).joined(separator: "\n")
        }
        lines += facts.flatMap { paragraph($0.0, $0.1.plain) }
        lines += diagnosis?.lines(width: LineWidth.ofStory, height: .max) ?? []
        if !failure.picture.isEmpty { lines += [""] + failure.picture.map { "  " + $0.plain } }
        if first.beginning == nil { lines += first.backtrace?.text ?? [] }
        if let causes, !causes.entries.isEmpty {
            lines += [""] + causes.text.flatMap { folded($0.plain) }
        } else if !first.events.isEmpty {
            let whose = failure.nodes.isEmpty ? "" : " of these machines"
            lines += ["", "  The last events\(whose):"] + first.events.flatMap { folded("    " + $0.plain) }
        }
        if let variables = first.variables {
            lines +=
                ["", "  Your variables at \(variables.time):"] + variables.lines.flatMap { wrapped($0, indent: 4) }
        }
        return (lines + ending).joined(separator: "\n")
    }

    /// Whether a diagnosis replaces the events and variables. `LAB_EVENTS` asks for those.
    static func isStory(_ diagnosis: ServiceDiagnosis?) -> Bool {
        diagnosis?.isWholeStory == true && LabEnvironment.current.events == nil
    }

    /// Leaves room on a screen of 70 lines for commands that wrap.
    private static let storyHeight: Int = 68

    /// The commands that show, shrink and replay a failed run.
    private static func commands(for first: RunResult, among results: [RunResult], test: String, isBrief: Bool)
        -> [String]
    {
        var lines: [String] = []
        // If the part has not been started, the run has nothing to show.
        if first.beginning == nil, first.isCourseTest {
            lines += ["", "  Show the whole run:", TestCommand.show(test, seed: first.seed).line]
            if let failure = first.failure, !failure.isMisbehaviour, results.contains(where: { $0.failure != nil }),
                LabEnvironment.current.replay == nil
            {
                let options = "--seed \(LabEnvironment.name(ofSeed: first.seed))"
                // Only an invariant's violation can do without parts of its test, and a short run has little to cut.
                if failure.severity == .safety, failure.isOfRule, first.rpcs >= 50 {
                    lines += [
                        "", "  Cut the run down to what the failure needs:",
                        TestCommand(filter: test, verb: ("shrink", options)).line,
                    ]
                }
                if !isBrief, TestCatalogue(kit: LabEnvironment.kit).canPlay(TestName(test).coursePart) {
                    lines += [
                        "", "  Take over in the browser, shortly before the failure:",
                        TestCommand(filter: test, verb: ("play", options)).line,
                    ]
                }
            }
        }
        if TestCommand.replaysInAnotherBuild {
            lines += ["", "  This was an optimised build. The replay uses the ordinary one, which decides."]
        }
        return lines + ["", "  Replay it with:", TestCommand.replay(test, seed: first.seed).line]
    }

    /// Describes a secondary finding, such as a warning.
    static func words(for finding: Finding) -> String {
        let failure = finding.failure
        let number = finding.citation.requirement.map { ", \($0)" } ?? ""
        let time = decimal(failure.virtualTime, 3)
        return "\(failure.kind.rawValue) (\(failure.severity.rawValue)\(number)) at \(time) s: \(failure.message)"
    }

    // MARK: - Layout

    /// Wraps a text to the width of a report, with a hanging indent.
    static func wrapped(_ text: String, indent: Int) -> [String] {
        ColumnText.wrapped(text.plain, to: LineWidth.ofText - indent - 2).enumerated().map {
            String(repeating: " ", count: indent + ($0.offset == 0 ? 0 : 2)) + $0.element
        }
    }

    /// Wraps an indented line to the terminal's width.
    private static func folded(_ event: String) -> [String] {
        guard let width = LineWidth.ofTerminal.map({ max($0, LineWidth.ofText) }), event.count > width else {
            return [event]
        }
        let indent = String(event.prefix { $0 == " " })
        let lines = ColumnText.wrapped(String(event.dropFirst(indent.count)), to: width - indent.count - 6)
        return lines.enumerated().map { ($0.offset == 0 ? indent : indent + "      ") + $0.element }
    }

    /// A labelled paragraph, wrapped to a readable width.
    static func paragraph(_ label: String, _ text: String, width: Int? = nil) -> [String] {
        let indent = "  " + "\(label):".fitted(to: "Requirement:".count)
        let width = (width ?? LineWidth.ofText) - indent.count - 1
        let words: [String] = TextLayout.wrap(text.split(whereSeparator: \.isWhitespace), to: width)
        let lines: [String] = words.isEmpty ? [""] : words
        let blank = String(repeating: " ", count: indent.count)
        return lines.enumerated().map { ($0.offset == 0 ? indent : blank) + " " + $0.element }
    }

    private static func decimal(_ value: Double, _ places: Int) -> String {
        String(format: "%.\(places)f", value)
    }

    private static func whole(_ value: Double) -> String { decimal(value, 0) }

    private static func bytes(_ count: Double) -> String {
        count < 10_000 ? whole(count) + " B" : decimal(count / 1000, 1) + " kB"
    }
}

private enum LineWidth {
    /// Longer lines are hard to read.
    private static let widest = 101
    /// Narrower paragraphs would have about one word on each line.
    private static let narrowest = 40

    static let ofText = max(narrowest, min(widest, ofTerminal ?? widest))
    /// A service's commands and variables need more room.
    static let widestStory: Int = 120
    static let ofStory: Int = max(narrowest, min(widestStory, ofTerminal ?? widestStory))

    /// The width of the terminal on which the tests were started; nil if there is none. SwiftPM pipes the tests'
    /// output, so their own standard output is not that terminal.
    static let ofTerminal: Int? = {
        if let chosen = ProcessInfo.processInfo.environment["COLUMNS"].flatMap({ Int($0) }), chosen > 0 {
            return chosen
        }
        let terminal = open("/dev/tty", O_RDONLY | O_NOCTTY)
        guard terminal >= 0 else { return nil }
        defer { close(terminal) }
        var size = winsize()
        guard ioctl(terminal, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
        return Int(size.ws_col)
    }()
}
