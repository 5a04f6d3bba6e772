import Foundation
import Linearizability
import Serializability
import TransactionFiles

/// The result of checking one file, as `labs check --format json` writes it.
struct CheckedFile: Encodable {
    /// Why it is not linearizable. Operations are identified by their indices in the history, from 0.
    struct Reasons: Encodable {
        let partition: String
        let words: String
        let timeline: String
        let core: [Operation]
        let isMinimal: Bool
        let stuck: Operation
        let longestPrefix: [Int]
    }

    struct Operation: Encodable {
        let place: Int
        let client: Int
        let text: String
        let call: Int
        let end: Int?
    }

    /// Why transactions violate their isolation level.
    struct Finding: Encodable {
        let name: String
        let words: String
        let drawing: String
        /// The names of the transactions involved, and the line on which each begins.
        let transactions: [String]
        let lines: [Int]

        /// The proof for a terminal. A cycle can have any length, so a long one loses its drawing and its middle.
        var text: String {
            let whole: String = "Anomaly: \(name)\n\(words)\n\n\(drawing)\n"
            let rows: Int = whole.split(separator: "\n").map { 1 + ($0.count + 3) / 100 }.reduce(0, +)
            if rows <= 52 { return whole }
            var steps: [String] = words.split(separator: "\n").map { shortened(String($0), to: 290) }
            if steps.count > 16 { steps[10..<steps.count - 5] = ["… \(steps.count - 15) more lines …"] }
            return "Anomaly: \(name)\n\(steps.joined(separator: "\n"))\n\n"
                + "Pass --html or --format json for the whole proof and its drawing.\n"
        }
    }

    let file: String
    /// `linearizable`, `not linearizable`, `undecided` or `malformed`. For transactions, the first two are `satisfied`
    /// and `violated`.
    private(set) var verdict = "malformed"
    private(set) var model: String?
    private(set) var operations: Int?
    private(set) var partitions: Int?
    private(set) var isolation: String?
    private(set) var transactions: Int?
    /// The numbers of transactions that are known to have committed and to have failed.
    private(set) var committed, failed: Int?
    private(set) var milliseconds: Double?
    private(set) var steps: Int?
    /// The most memory that the process held while it checked this file.
    private(set) var peakBytes: Int?
    /// The peak memory of the process so far, used if the operating system does not report `peakBytes`.
    private(set) var processPeakBytes: Int?
    private(set) var evidence: Reasons?
    private(set) var anomaly: Finding?
    /// The divisor for the times in `evidence`, if the file has fractional times.
    private(set) var timeScale: Int?
    private(set) var skipped: ParsedHistory.Skipped?
    private(set) var warnings: [String]?
    /// The error in a malformed file, and its line, if it has one.
    private(set) var line: Int?
    private(set) var reason: String?

    /// Reads and checks a file, and writes its page if one is wanted.
    init(_ file: String, _ options: CheckOptions) {
        self.file = file
        do {
            let page = options.pages[file]
            let hasOwnPeak = Memory.forgetPeak()
            if let level = options.isolation {
                try checkTransactions(at: level, options, page)
            } else {
                try checkOperations(options, page)
            }
            if hasOwnPeak { peakBytes = Memory.peak } else { processPeakBytes = Memory.peak }
        } catch let error as HistoryFileError {
            verdict = "malformed"
            line = error.line
            reason = error.reason
        } catch {
            verdict = "malformed"
            reason = (error as? CommandError)?.message ?? "\(error)"
        }
    }

    var status: Int32 {
        switch verdict {
        case "linearizable", "satisfied": 0
        case "not linearizable", "violated": 1
        case "undecided": 4
        default: 2
        }
    }

    private static func content(of file: String, _ limits: HistoryLimits) throws -> [UInt8] {
        var isDirectory: ObjCBool = false
        guard FileManager.default.fileExists(atPath: file, isDirectory: &isDirectory) else {
            throw CommandError("there is no such file.", status: 2)
        }
        if isDirectory.boolValue { throw CommandError("this is a folder; name the files in it.", status: 2) }
        guard let handle = FileHandle(forReadingAtPath: file) else {
            throw CommandError("the file cannot be read; check its permissions.", status: 2)
        }
        // A pipe has no size, so the limit is also checked while reading.
        let size = (try? FileManager.default.attributesOfItem(atPath: file)[.size] as? Int) ?? 0
        var bytes: [UInt8] = []
        while true {
            if let reason = limits.objection(toFileOf: max(size, bytes.count)) { throw CommandError(reason, status: 2) }
            bytes.reserveCapacity(size)
            guard let chunk = try handle.read(upToCount: 1 << 20), !chunk.isEmpty else { return bytes }
            chunk.withUnsafeBytes { bytes += $0 }
        }
    }

    private mutating func checkTransactions(at level: IsolationLevel, _ options: CheckOptions, _ page: URL?) throws {
        isolation = level.rawValue
        let limits = options.reading.limits
        let history = try TransactionFile(try Self.content(of: file, limits), limits: limits)
        transactions = history.transactions.count
        committed = history.transactions.count { $0.outcome == .committed }
        failed = history.transactions.count { $0.outcome == .aborted }
        skipped = history.skipped
        warnings = history.warnings(at: level)
        let start = ContinuousClock.now
        let result = try history.verdict(at: level, budget: options.budget)
        milliseconds = (ContinuousClock.now - start) / .milliseconds(1)
        verdict = result.word
        if case .undecided(let advice) = result { warnings?.append(advice) }
        if case .violated(let found) = result {
            anomaly = Finding(
                name: found.name, words: found.explanation, drawing: found.drawing,
                transactions: found.transactions.map { history.transactions[$0].name },
                lines: found.transactions.map { history.lines[$0] })
        }
        if let page { try write(result.page(title: file, level: level), to: page) }
    }

    private mutating func checkOperations(_ options: CheckOptions, _ page: URL?) throws {
        let parsed = try ParsedHistory(try Self.content(of: file, options.reading.limits), options: options.reading)
        model = parsed.model?.rawValue
        timeScale = parsed.times.size == 1 ? nil : parsed.times.size
        skipped = parsed.skipped
        warnings = parsed.warnings
        switch parsed.content {
        case .empty:
            try check([], KeyValueModel(), parsed, options.budget, page)
        case .registers(let history, let registers):
            try check(history, registers, parsed, options.budget, page)
            if let evidence, let hint = registers.hint(forCore: evidence.core.map(\.place), of: history) {
                warnings?.append(hint)
            }
        case .keyValue(let history):
            try check(history, KeyValueModel(), parsed, options.budget, page)
        case .versionedRegisters(let history):
            try check(history, VersionedRegisterModel(), parsed, options.budget, page)
        case .locks(let history):
            try check(history, LockModel(), parsed, options.budget, page)
        }
    }

    private mutating func check<Object: Model>(
        _ history: [ClientOperation<Object.Input, Object.Output>], _ object: Object, _ parsed: ParsedHistory,
        _ budget: Int,
        _ page: URL?
    ) throws {
        let clock = ContinuousClock()
        let start = clock.now
        var steps = budget
        var verdict: Verdict = try Linearizability.check(history, object, steps: &steps)
        let byTime: Verdict? = try parsed.contentByTime?.verdict(budget: budget)
        milliseconds = (clock.now - start) / .milliseconds(1)
        self.steps = budget - steps
        operations = history.count
        partitions = Set(history.map { object.partition(of: $0.input) }).count
        var doubt: String?
        if history.allSatisfy({ $0.end == nil || object.direct?.isIndefinite($0.output) == true }) {
            doubt = "No operation is known to have completed, so nothing was checked. Record a history with answers."
        } else if let line = parsed.tiedLine {
            if case .linearizable = verdict, byTime?.word != verdict.word {
                doubt =
                    "Some operations, first on line \(line), begin at the time at which their client's last one ends. "
                    + "An order was found only by letting such operations overlap. Record finer times."
            }
        } else if let byTime {
            let remark: String = JepsenTimes.remark(byFile: verdict.word, byTime: byTime.word)
            if byTime.word == verdict.word { warnings?.append(remark) } else { doubt = remark }
        }
        if doubt != nil { verdict = .undecided }
        self.verdict = verdict.word
        var explanation = Explanation(of: verdict, history, object, unit: parsed.times)
        if let doubt { explanation.doubt = doubt }
        if verdict == .undecided { warnings?.append(explanation.doubt) }
        if case .notLinearizable(let evidence) = verdict {
            func operation(_ place: Int) -> Operation {
                let entry = history[place]
                return Operation(
                    place: place, client: entry.client, text: object.describe(entry.input, entry.output),
                    call: entry.call, end: entry.end)
            }
            self.evidence = Reasons(
                partition: evidence.partition, words: explanation.words, timeline: explanation.timeline(),
                core: evidence.core.map(operation), isMinimal: evidence.isMinimal, stuck: operation(evidence.stuck),
                longestPrefix: evidence.longestPrefix)
        }
        if let page { try write(explanation.page(title: file), to: page) }
    }

    private func write(_ text: String, to page: URL) throws {
        do { try Data(text.utf8).save(to: page.path) } catch { throw CommandError("its page \(error)", status: 2) }
    }

    /// Prints the result. In text format, the error of a malformed file goes to standard error.
    func print(_ format: CheckOptions.Format) {
        switch format {
        case .json:
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
            // Encoding strings and finite numbers cannot fail.
            Swift.print(String(decoding: try! encoder.encode(self), as: UTF8.self))
        case .text where status == 2:
            let place = line.map { "\(file):\($0)" } ?? file
            note("error: \(place): \(reason ?? "")")
        case .text:
            Swift.print("\(file): \(isolation.map { "\($0) " } ?? "")\(verdict) (\(figures))")
            for remark in remarks { Swift.print("    \(remark)") }
            guard let block = proof else { return }
            Swift.print(
                block.split(separator: "\n", omittingEmptySubsequences: false).map { "    \($0)" }
                    .map { $0.allSatisfy { $0 == " " } ? "" : $0 }.joined(separator: "\n"))
        }
    }

    private var proof: String? {
        anomaly?.text ?? evidence.map { "\($0.words)\n\n\($0.timeline)\n" }
    }

    /// The skipped input and the warnings.
    private var remarks: [String] {
        let counts = [(skipped?.nemesisOperations ?? 0, "nemesis operation"), (skipped?.lines ?? 0, "unrelated line")]
        let parts = counts.filter { $0.0 > 0 }.map { "\($0) \($1)\($0 == 1 ? "" : "s")" }
        return (parts.isEmpty ? [] : ["Skipped \(parts.joined(separator: " and "))."]) + (warnings ?? [])
    }

    private var figures: String {
        let operations = operations ?? 0
        let partitions = partitions ?? 0
        let peak = peakBytes ?? processPeakBytes ?? 0
        let time = String(format: "%.1f ms", milliseconds ?? 0)
        let memory = String(format: "%.1f MB", Double(peak) / 1_048_576) + (peakBytes == nil ? " so far" : "")
        if let transactions, let committed, let failed {
            return "\(transactions) transaction\(transactions == 1 ? "" : "s"), \(committed) committed, "
                + "\(failed) failed, \(transactions - committed - failed) unknown, \(time), \(memory)"
        }
        return "\(model ?? "no model needed"), \(operations) operation\(operations == 1 ? "" : "s"), "
            + "\(partitions) partition\(partitions == 1 ? "" : "s"), \(time), \(steps ?? 0) steps, \(memory)"
    }
}
