import Harness
import Serializability

/// What the clients of a run have observed.
///
/// Tests append to a list by getting a key and putting it back with one more element. These appends inherit the store's
/// isolation (snapshot or stronger), so any anomaly in the lists proves a bug in the store.
final class TransactionHistory {
    private struct Entry {
        var transaction: RecordedTransaction
        let machine: Int
        var accesses: [Access] = []
        /// The numbers in the run's record of its commit, and of its last get of each key.
        var commit: Int?
        var gets: [String: Int] = [:]
    }

    private static let undecided: LabFailure = LabFailure(
        .isolationUndecided,
        message: "the checker could not decide whether the history is isolated, so the run does not pass.")

    let isolation: TransactionIsolation
    private var entries: [Entry] = []
    /// The values put at each key. They are bytes, because Swift considers some different strings equal.
    private var putValues: [String: Set<[UInt8]>] = [:]
    private var lastTick: Int = -1
    private var elements: Int = 0
    /// The keys that hold lists.
    private(set) var lists: Set<String> = []
    /// The keys that hold arbitrary values. A transaction that uses one of them uses no other kind of key.
    var registers: Set<String> = []
    private(set) var commits: Int = 0
    private(set) var aborts: Int = 0
    private(set) var lastCommit: VirtualTime = .zero

    init(isolation: TransactionIsolation) { self.isolation = isolation }

    // MARK: - Recording

    /// A transaction counts as aborted until it asks to commit.
    /// - Returns: its number.
    func begin(by client: String, on machine: Int, at time: VirtualTime) -> Int {
        let transaction = RecordedTransaction(
            name: "T\(entries.count)", client: client, operations: [], outcome: .aborted, start: tick(time), end: nil)
        entries.append(Entry(transaction: transaction, machine: machine))
        return entries.count - 1
    }

    func add(_ operation: RecordedTransaction.Operation, to number: Int) {
        switch operation {
        case .read(let key, let list):
            lists.insert(key)
            entries[number].transaction.operations.append(.read(key: "'\(key)'", list: list))
        case .append(let key, let value):
            entries[number].transaction.operations.append(.append(key: "'\(key)'", value: value))
        }
    }

    func add(_ access: Access, to number: Int) { entries[number].accesses.append(access) }

    func didGet(_ key: String, in number: Int, as operation: Int?) { entries[number].gets[key] = operation }

    func willCommit(_ number: Int, as operation: Int? = nil) {
        entries[number].transaction.outcome = .unknown
        entries[number].commit = operation
    }

    func end(_ number: Int, _ result: CommitResult, at time: VirtualTime) {
        guard result != .unknown else { return }
        entries[number].transaction.end = tick(time)
        entries[number].transaction.outcome = result == .committed ? .committed : .aborted
        guard result == .committed else { return aborts += 1 }
        commits += 1
        lastCommit = time
    }

    func willPut(_ value: String, at key: String) { putValues[key, default: []].insert(Array(value.utf8)) }

    func wasPut(_ value: String, at key: String) -> Bool { putValues[key]?.contains(Array(value.utf8)) ?? false }

    /// An element that no list has had.
    func newElement() -> String {
        elements += 1
        return "\(elements)"
    }

    /// The time in nanoseconds, made strictly increasing, because events at one virtual instant still have an order.
    private func tick(_ time: VirtualTime) -> Int {
        lastTick = max(lastTick + 1, Int(time.nanoseconds))
        return lastTick
    }

    /// A transaction's calls with their times, as lines of a report.
    func listing(of number: Int) -> [String] {
        let transaction: RecordedTransaction = entries[number].transaction
        func time(_ tick: Int) -> VirtualTime { VirtualTime(nanoseconds: UInt64(tick)) }
        let result: String = transaction.outcome == .unknown ? "its result is unknown" : "\(transaction.outcome)"
        return ["\(transaction.name) (\(transaction.client)):", "  \(time(transaction.start))  begin"]
            + entries[number].accesses.map { "  \($0.time)  \($0.words)" }
            + [transaction.end.map { "  \(time($0))  \(result)" } ?? "  \(result)"]
    }

    // MARK: - Checking

    /// The failure if the history so far violates its isolation level or misses a commit; otherwise nil.
    var failure: LabFailure? {
        let isSnapshot = isolation == .snapshot
        do {
            let level: IsolationLevel = isSnapshot ? .snapshotIsolation : .strictSerializable
            guard let anomaly = try findAnomaly(in: entries.map(\.transaction), at: level) else {
                return missedCommit ?? unexplainedValues
            }
            let proof = anomaly.explanation.split(separator: "\n").joined(separator: " ")
            return makeFailure(
                isSnapshot ? .notIsolated : .notSerializable, of: anomaly.transactions,
                message: "the history has this anomaly: \(anomaly.name). \(proof)",
                question: anomaly.kind.question, picture: anomaly.drawing, keys: anomaly.keys.map(Self.unquoted))
        } catch .undecided {
            return Self.undecided
        } catch {
            return LabFailure(.testError, message: "the recorded history is malformed: \(error)")
        }
    }

    /// The failure if a transaction missed an append that committed before it began. This is a separate check, because
    /// snapshot isolation alone would allow a store to read from its initial, empty snapshot for ever.
    private var missedCommit: LabFailure? {
        let committed = entries.indices.filter { entries[$0].transaction.outcome == .committed }
        var appends: [String: [(element: String, writer: Int)]] = [:]
        for writer in committed {
            for case .append(let key, let element) in entries[writer].transaction.operations {
                appends[key, default: []].append((element, writer))
            }
        }
        for reader in committed {
            let later = entries[reader].transaction
            for case .read(let key, let list) in later.operations {
                let seen = Set(list)
                for (element, writer) in appends[key] ?? [] where !seen.contains(element) {
                    let earlier = entries[writer].transaction
                    guard let end = earlier.end, end < later.start else { continue }
                    return makeFailure(
                        .missedCommit, of: [writer, reader],
                        message: """
                            \(earlier.name) (\(earlier.client)) appended \(element) to \(key) and committed before \
                            \(later.name) (\(later.client)) began, but \(later.name) read \
                            [\(list.joined(separator: " "))] there, and committed too.
                            """,
                        question: """
                            Does begin take a new timestamp? Does commit return committed only after the primary has \
                            confirmed it, and does a read wait for an older lock?
                            """, keys: [Self.unquoted(key)])
                }
            }
        }
        return nil
    }

    private var unexplainedValues: LabFailure? {
        if registers.isEmpty { return nil }
        let numbers: [Int] = entries.indices.filter { entries[$0].accesses.contains { registers.contains($0.key) } }
        let candidates: [OrderSearch.Transaction] = numbers.filter { entries[$0].transaction.outcome != .aborted }.map {
            let entry: Entry = entries[$0]
            return .init($0, start: entry.transaction.start, end: entry.transaction.end, accesses: entry.accesses)
        }
        let verdict: OrderSearch.Verdict = OrderSearch(candidates, isolation: isolation).verdict()
        guard case .unexplained(let number) = verdict else { return verdict == .undecided ? Self.undecided : nil }
        let last: RecordedTransaction = entries[number].transaction
        let latest: ArraySlice<Int> = numbers.filter { entries[$0].transaction.start < last.end ?? .max }.suffix(5)
        let shown: [Int] = Set(latest + [number]).sorted()
        let order: String = isolation == .snapshot ? "order that snapshot isolation allows" : "serial order"
        return makeFailure(
            isolation == .snapshot ? .notIsolated : .notSerializable, of: [number],
            message: """
                no \(order) explains what \(last.name) (\(last.client)) and the transactions that committed before it \
                have read. This report lists the latest transactions, but the cause can be an earlier one.
                """,
            question: """
                Does every put of a committed transaction take effect, and conflict with concurrent writers? Does a \
                transaction read from one snapshot, and in part C validate every read?
                """, picture: shown.flatMap(listing).joined(separator: "\n"), keys: entries[number].accesses.map(\.key))
    }

    private func makeFailure(
        _ kind: LabFailure.Kind, of involved: [Int], message: String, question: String, picture: String = "",
        keys: [String]
    ) -> LabFailure {
        var failure = LabFailure(
            kind, nodes: involved.map { entries[$0].machine }.uniqued(), message: message, question: question,
            picture: picture.isEmpty
                ? [] : picture.split(separator: "\n", omittingEmptySubsequences: false).map(String.init))
        // The report should end at the evidence, which can be long before the end of the run.
        failure.lastEvent = involved.map { entries[$0].transaction }.map { $0.end ?? $0.start }.max()
            .map { VirtualTime(nanoseconds: UInt64($0)) }
        return showingOperations(of: involved, in: failure.about(keys))
    }

    /// Adds these transactions' commits, and their gets of the failure's keys.
    func showingOperations(of transactions: [Int], in failure: LabFailure) -> LabFailure {
        let keys: ArraySlice<String> = failure.evidence.subjects.prefix(2)
        return transactions.prefix(3).reduce(failure) { failure, number in
            failure.showing(operations: keys.map { entries[number].gets[$0] } + [entries[number].commit])
        }
    }

    private static func unquoted(_ key: String) -> String { String(key.dropFirst().dropLast()) }
}
