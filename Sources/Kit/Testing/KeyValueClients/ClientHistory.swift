import Harness
import LabKit
import Linearizability
import Simulation

/// The calls and returns of all clients' operations.
package struct ClientHistory<Object: Model>: Sendable {
    package typealias Operation = ClientOperation<Object.Input, Object.Output>

    package private(set) var operations: [Operation] = []
    /// The number of each client's machine. A client that restarts counts as a new client on the same machine.
    private var machines: [Int: Int] = [:]
    /// The numbers by which reports name clients, where they differ from those in the history.
    private var shownNumbers: [Int: Int] = [:]
    /// The record's number for each operation, by its index; empty if the run is not recorded.
    package var recordNumbers: [Int: Int] = [:]
    private var lastTime = -1
    /// The indexes of completed operations whose delayed duplicates may still take effect.
    private var lateCopies: [Int] = []

    /// What reports call the clients, by their shown numbers. The default is `client 3`.
    package var clientNames: [Int: String] = [:]
    private let model: Object
    /// See `RecordedModel.writes(contradictedBy:in:)`.
    private var contradicted: @Sendable (_ read: Operation, _ history: [Operation]) -> [Int] = { _, _ in [] }

    package init(_ model: Object) { self.model = model }

    package init() where Object: RecordedModel {
        model = Object()
        contradicted = { Object.writes(contradictedBy: $0, in: $1) }
    }

    package mutating func setMachine(of client: Int, to number: Int, shownAs shownNumber: Int? = nil) {
        machines[client] = number
        shownNumbers[client] = shownNumber
    }

    /// - Returns: the operation's index, which `end` takes.
    package mutating func begin(_ input: Object.Input, by client: Int, at time: VirtualTime) -> Int {
        operations.append(Operation(client: client, input: input, output: nil, call: tick(time), end: nil))
        return operations.count - 1
    }

    package mutating func end(_ operation: Int, _ output: Object.Output, at time: VirtualTime) {
        operations[operation].output = output
        operations[operation].end = tick(time)
    }

    /// Lets an operation take effect once more, at any time after its call.
    package mutating func allowLateCopy(of operation: Int) { lateCopies.append(operation) }

    /// The time in nanoseconds, made strictly increasing. Events at one virtual instant still have an order, which the
    /// checker must see.
    private mutating func tick(_ time: VirtualTime) -> Int {
        lastTime = max(lastTime + 1, Int(time.nanoseconds))
        return lastTime
    }
}

// MARK: - Linearizability

extension ClientHistory {
    /// The checker's budget. It counts steps and not time, so that the verdict is the same on every machine.
    private static var budget: Int { 5_000_000 }

    /// Checks that the history is linearizable.
    /// - Parameters:
    ///   - question: what the student should check if it is not.
    ///   - section: where the lab's paper has the rule; nil if it has none.
    /// - Returns: `notLinearizable` with the evidence; `undecided` if the budget ran out; otherwise nil.
    package func failure(question: String?, section: String?) -> LabFailure? {
        guard let failure = failureOfOperations(question: question, section: section) else { return nil }
        // Delayed duplicates seldom matter and slow the search, so add them only after a check without them fails.
        return lateCopies.isEmpty ? failure : withLateCopies.failureOfOperations(question: question, section: section)
    }

    /// The history in which each late copy is an operation of its own that never returns.
    @_optimize(none)
    private var withLateCopies: ClientHistory {
        var history: ClientHistory = self
        let firstUnused: Int = (operations.map(\.client).max() ?? 0) + 1
        for (client, index) in zip(firstUnused..., lateCopies) {
            let original: Operation = operations[index]
            history.setMachine(
                of: client, to: machine(of: original.client), shownAs: shownNumbers[original.client] ?? original.client)
            history.recordNumbers[history.operations.count] = recordNumbers[index]
            history.operations.append(
                Operation(client: client, input: original.input, output: nil, call: original.call, end: nil))
        }
        return history
    }

    @_optimize(none)
    private func failureOfOperations(question: String?, section: String?) -> LabFailure? {
        do {
            let verdict = try check(operations, model, budget: Self.budget)
            switch verdict {
            case .linearizable: return nil
            case .notLinearizable(let evidence): return notLinearizable(verdict, evidence, question, section)
            case .undecided:
                return LabFailure(
                    .undecided,
                    message: """
                        the checker could not decide within \(Self.budget) steps whether the clients' \
                        \(operations.count) operations are linearizable. An undecided history does not pass.
                        """)
            }
        } catch {
            return LabFailure(.testError, message: "the recorded history is malformed: \(error)")
        }
    }

    /// The number of a client's machine.
    package func machine(of client: Int) -> Int { machines[client] ?? client }

    @_optimize(none)
    private func notLinearizable(
        _ verdict: Verdict, _ evidence: Evidence, _ question: String?, _ section: String?
    ) -> LabFailure {
        var shown = operations
        for index in shown.indices { shown[index].client = shownNumbers[shown[index].client] ?? shown[index].client }
        var explanation = Explanation(of: verdict, shown, model, unit: TimeUnit(suffix: " s", size: 1_000_000_000))
        explanation.clientNames = clientNames
        let involved: [Int] = evidence.core + (explanation.refusedPut.map { [$0.put] } ?? [])
        var failure = LabFailure(
            .notLinearizable, nodes: involved.map { machine(of: operations[$0].client) }.uniqued(),
            section: section, message: explanation.words,
            question: question,
            picture: explanation.timeline(columns: 96).split(separator: "\n", omittingEmptySubsequences: false)
                .map(String.init))
        // The report should end at the evidence, which can be long before the end of the run.
        failure.lastEvent = evidence.core.map { operations[$0].end ?? operations[$0].call }.max()
            .map { VirtualTime(nanoseconds: UInt64($0)) }
        return adding(involved, to: failure)
    }

    /// Adds the read that has just returned to the evidence of a `wrongValue` failure. This covers the many tests that
    /// check values themselves.
    @_optimize(none)
    func addingWrongRead(to failure: LabFailure) -> LabFailure where Object: RecordedModel {
        guard failure.kind == .wrongValue else { return failure }
        let time: Int = Int((failure.virtualTime * 1e9).rounded())
        let latest: [Int] = operations.indices.filter { operations[$0].end ?? -1 >= time }
        let read: Int? = latest.last { failure.nodes.contains(machine(of: operations[$0].client)) } ?? latest.last
        // A client in the background stops at its wrong result, and the test learns of that later.
        guard let last = operations.lastIndex(where: { failure.nodes == [machine(of: $0.client)] }), last != read,
            let end = operations[last].end, let output = operations[last].output, Object.field(of: output) != .none,
            read.map({ contradicted(operations[$0], operations).isEmpty }) != false
        else { return read.map { adding([$0], to: failure) } ?? failure }
        var failure: LabFailure = adding([last], to: failure)
        failure.lastEvent = VirtualTime(nanoseconds: UInt64(end))
        return failure
    }

    /// Adds the last few of `involved` to a failure's evidence, with the writes that their results contradict.
    @_optimize(none)
    private func adding(_ involved: [Int], to failure: LabFailure) -> LabFailure {
        guard !recordNumbers.isEmpty else { return failure }
        let last: [Int] = involved.sortedUnspecialised { operations[$0].end ?? .max < operations[$1].end ?? .max }
            .suffix(6)
        let writes: [Int] = last.flatMap { contradicted(operations[$0], operations) }.uniqued()
        return failure.showing(operations: (last + writes.prefix(2)).map { recordNumbers[$0] })
    }
}
