import Experiments
import Foundation
import RunRecord

/// The command-line options of `labs replay`.
struct ReplayOptions {
    /// The output formats other than text.
    enum Output: String, CaseIterable {
        case html, trace, shiviz, perfetto

        var what: String {
            switch self {
            case .html: "the timeline"
            case .trace: "the record"
            case .shiviz: "the log for ShiViz"
            case .perfetto: "the trace for Perfetto"
            }
        }
    }

    /// The full or partial name of the test to run; nil if there is a `file`.
    let test: String?
    /// The path of a run record or a file of saved moves.
    let file: String?
    /// The run file to replay, such as one from `labs shrink`.
    let shrunk: String?
    /// The contents of that file.
    let runFile: RunFile?
    let seed: String
    let graders: String?
    /// The paths of the requested outputs.
    let outputs: [Output: String]
    /// The events to print, or nil if no filter was given.
    let filter: RecordFilter?
    /// Whether to print all of a long run, even on a terminal.
    let showsAll: Bool
    /// The variables to print instead of the events.
    let variables: VariablesRequest?

    init(_ arguments: inout Arguments) throws {
        let seed = try arguments.option("--seed")
        graders = try arguments.option("--graders")
        var outputs: [Output: String] = [:]
        for output in Output.allCases {
            outputs[output] = try output == .html ? arguments.page() : arguments.option("--\(output.rawValue)")
        }
        self.outputs = outputs
        let filter: RecordFilter? = try Self.filter(&arguments)
        self.filter = filter
        variables = try arguments.option("--variables").map { text in
            guard let time = Self.nanoseconds(text) else {
                throw CommandError(
                    "--variables \(text) is not understood: write a time such as 12.3s or 450ms.", status: 2)
            }
            // Reports cut times off after the microsecond, so include all of that microsecond.
            return VariablesRequest(nanoseconds: (time + 1) / 1000 * 1000 + 999, index: filter?.index)
        }
        showsAll = arguments.flag("--all")
        let words = try arguments.rest()
        guard words.count == 1 else {
            throw CommandError(
                "name one test, such as testReElection, or a record file. Run labs help replay.", status: 2)
        }
        let isFile = FileManager.default.fileExists(atPath: words[0])
        let run = isFile ? try? RunFile(named: words[0]) : nil
        runFile = run
        shrunk = run.map { _ in words[0] }
        (test, file) = isFile && run == nil ? (nil, words[0]) : (run?.test ?? words[0], nil)
        self.seed = seed ?? "1"
        guard variables == nil || file == nil else {
            throw CommandError(
                "--variables must run your code, so it cannot use \(words[0]). Name the test and its --seed.", status: 2
            )
        }
        guard !isFile || seed == nil else {
            throw CommandError(
                "\(words[0]) is a record file, which already contains its seed. Leave out --seed.", status: 2)
        }
    }

    /// Writes one of the outputs, if it is asked for.
    func write(_ output: Output, _ contents: () -> [UInt8]) throws {
        guard let path = outputs[output] else { return }
        do { try Data(contents()).save(to: path) } catch {
            throw CommandError("--\(output.rawValue) \(error)", status: 2)
        }
    }

    // MARK: - What to print

    /// - Throws: `CommandError` if the filter names a machine that the run doesn't have.
    func expectMachines(in run: RecordedRun) throws {
        let names = run.servers.map(\.name)
        let known = Set(names).union(run.events.compactMap(\.machine))
        guard let unknown = filter?.machines.subtracting(known).min() else { return }
        throw CommandError(
            "there is no \(unknown) in this run: its servers are \(names.joined(separator: ", ")).", status: 2)
    }

    private static func filter(_ arguments: inout Arguments) throws -> RecordFilter? {
        var filter = RecordFilter()
        var isChosen = false
        func option<Value>(_ name: String, _ advice: String, _ read: (String) -> Value?) throws -> Value? {
            guard let text = try arguments.option(name) else { return nil }
            guard let value = read(text) else {
                throw CommandError("\(name) \(text) is not understood: \(advice).", status: 2)
            }
            isChosen = true
            return value
        }
        let levels = RecordLevel.allCases.map(\.rawValue).joined(separator: ",")
        if let chosen = try option("--levels", "write one or more of \(levels)", levelsNamed) { filter.levels = chosen }
        if let names = try option("--server", "write names such as S0,S1", names) { filter.machines = names }
        filter.term = try option("--term", "write a number", Int.init)
        filter.index = try option("--index", "write a number", Int.init)
        filter.text = try option("--text", "write the text to search for") { $0 }
        filter.last = try option("--last", "write a number of events, such as 200") {
            Int($0).flatMap { $0 > 0 ? $0 : nil }
        }
        let advice = "write a time such as 12.3s or 450ms"
        let from = try option("--from", advice, nanoseconds)
        let to = try option("--to", advice, nanoseconds)
        if from != nil || to != nil {
            guard from ?? 0 <= to ?? .max else {
                throw CommandError("--from is later than --to. Swap the two times.", status: 2)
            }
            filter.times = (from ?? 0)...(to ?? .max)
        }
        if let centre = try option("--around", advice, nanoseconds) {
            // A quarter of a second is enough to show an election and what led to it.
            let reach: UInt64 = 125_000_000
            filter.times = (centre - min(centre, reach))...(centre + reach)
        }
        return isChosen ? filter : nil
    }

    private static func names(_ text: String) -> Set<String>? {
        let names = text.split(separator: ",").map(String.init)
        return names.isEmpty ? nil : Set(names)
    }

    private static func levelsNamed(_ text: String) -> Set<RecordLevel>? {
        let levels = text.split(separator: ",").map { RecordLevel(rawValue: String($0)) }
        return levels.isEmpty || levels.contains(nil) ? nil : Set(levels.compactMap(\.self))
    }

    /// Reads `12.3s`, `12.3` or `450ms`.
    static func nanoseconds(_ text: String) -> UInt64? {
        let isShort = text.hasSuffix("ms")
        let digits = isShort ? text.dropLast(2) : text.hasSuffix("s") ? text.dropLast() : text[...]
        guard let number = Double(digits), (0...1e9).contains(number) else { return nil }
        return UInt64(number * (isShort ? 1e6 : 1e9))
    }
}
