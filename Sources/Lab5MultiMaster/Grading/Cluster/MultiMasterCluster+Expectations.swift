import Harness
import LabKit

// Assertions for scenarios.

extension MultiMasterCluster {
    /// Waits until a condition holds.
    /// - Parameters:
    ///   - fact: the condition as a clause, such as "R0 sends AcceptSlot for its write".
    ///   - roundTrips: the time limit.
    /// - Throws: `tooSlow` if the condition holds late, and `notSettled` if it never holds.
    public func until(_ fact: String, within roundTrips: Double = 100, _ hasHappened: () -> Bool) async throws {
        let requirement = enforce(roundTrips: roundTrips)
        awaited = (now, { fact })
        defer { awaited = nil }
        if try await wait(roundTrips: roundTrips, until: hasHappened) { return }
        try await awaitOverdue(citing: requirement, until: hasHappened) { kind in
            LabFailure(
                kind, section: "step 4",
                message: """
                    the test waited \(roundTrips.formatted()) round trips for this event, which did not occur: \
                    \(fact).
                    """,
                question: """
                    Does the replica continue after one reply, and time out if there is none? Does it finish other \
                    replicas' open slots?
                    """)
        }
    }

    /// Waits for a call to return within a time limit, counted from now.
    /// - Returns: the value of a read, or nil for a write.
    /// - Throws: `tooSlow` or `notSettled`.
    @discardableResult
    public func end(of call: ClientCall, within roundTrips: Double = 100) async throws -> String? {
        let limit = world.now + roundTrip * (roundTrips + 0.01)
        let requirement = enforce(roundTrips: roundTrips)
        awaited = (now, { "R\(call.replica) returns from \(call.write?.oneLine ?? "a read")" })
        defer { awaited = nil }
        let isOver = { call.isOver }
        if try await wait(roundTrips: roundTrips + 1, until: isOver), let end = call.end, end <= limit {
            return call.value
        }
        let action = call.write.map { "the write \($0.oneLine)" } ?? "a read"
        let open = openSlots(of: call.replica)
        let lack =
            open.isEmpty
            ? "" : " The first slots whose decision it lacks: \(open.map(\.description).joined(separator: ", "))."
        let places = (slots(of: call) + open).uniqued().map { slot in
            let known = (0..<size).map { "R\($0) \(words(of: inspect($0, slot)))" }
            return " \(slot): \(known.joined(separator: ", "))."
        }
        try await awaitOverdue(citing: requirement, until: isOver) { kind in
            LabFailure(
                kind, nodes: [call.replica], section: "step 4",
                message: """
                    R\(call.replica) has not returned from \(action) after \(roundTrips.formatted()) round trips, \
                    although it can reach another replica.\(lack)\(places.joined())
                    """,
                question: question(about: call))
        }
        return call.value
    }

    /// The first slot of each column that some replica knows of, and whose decision this replica lacks.
    private func openSlots(of replica: Int) -> [Slot] {
        Frontier.columns.compactMap { column in
            // Bound the search, because a broken replica may report every slot as decided.
            (1...100_000).lazy.map { Slot(column: column, number: $0) }.first {
                inspect(replica, $0)?.isCommitted != true
            }
        }
        .filter { slot in (0..<size).contains { inspect($0, slot)?.value != nil } }
    }

    private func question(about call: ClientCall) -> String {
        let start =
            call.write == nil
            ? "Does a read add the other replica's view to its own, so that the replica finishes those slots?"
            : "Does a write get a new slot every time it loses one?"
        return """
            \(start) Does every replica finish the open slots and holes that it knows of, in all columns and many at a \
            time? If the test holds this replica's requests, another replica must finish its slots. After a timeout, \
            does a replica try the third one?
            """
    }

    /// Checks that a write takes one round trip.
    /// - Throws: `tooSlow`.
    public func expectOneRoundTrip(_ call: ClientCall) async throws {
        try await end(of: call)
        guard let end = call.end, let write = call.write else { return }
        let roundTrips = (end - call.start) / roundTrip
        world.enforces(1, "round trip", .tooSlow)
        guard roundTrips > 1.01 else { return }
        let failure = LabFailure(
            .tooSlow, nodes: [call.replica], section: "step 1",
            message: """
                \(write.oneLine) took \(roundTrips.formatted(.number.precision(.fractionLength(0...2)))) round trips \
                at R\(call.replica), but one round trip to another replica is enough.
                """,
            question: """
                Does the replica send AcceptSlot at once, with no separate phase 1? Does the write return after one \
                reply, without waiting for CommitSlot or for the slot to be applied?
                """)
        try world.report(failure)
    }

    private func words(of state: SlotState?) -> String {
        guard let state else { return "is down" }
        guard let value = state.value else { return "has no value" }
        if state.isCommitted { return "knows the decision \(value.oneLine)" }
        return state.voted == .zero
            ? "has recorded \(value.oneLine)" : "accepted \(value.oneLine) in \(state.voted.words)"
    }

    /// Checks that each reader finds exactly the expected appends at a key, in any order.
    /// - Throws: `wrongStore`, or `notSettled` if a write that has not returned never arrives.
    public func expect(_ expected: Set<String>, at key: String = "x", by readers: [Int] = [0, 1, 2]) async throws {
        replicas.check(readers)
        for reader in readers {
            let returned = Set(rules.order.returned.map(\.id))
            let pending = calls.values.compactMap(\.write).filter { $0.key == key && !returned.contains($0.id) }
            let excused = pending.flatMap { appends(in: $0.value) }
            let deadline = now + Self.grace
            var value = try await end(of: read(key, by: reader)) ?? ""
            // A read need not see a write that has not returned, so keep reading until such writes appear.
            while case let missing = expected.subtracting(appends(in: value)), !missing.isEmpty,
                missing.isSubset(of: excused)
            {
                guard now < deadline else { throw neverApplied(missing, by: reader) }
                try await pass(10)
                value = try await end(of: read(key, by: reader)) ?? ""
            }
            let parts = appends(in: value)
            guard parts.count != expected.count || Set(parts) != expected else { continue }
            throw LabFailure(
                .wrongStore, nodes: [reader], section: "step 2",
                message: """
                    R\(reader)'s store has '\(value)' at '\(key)', but it should contain each of these exactly once: \
                    \(expected.sorted().joined(separator: ", ")).
                    """,
                question: """
                    If a write's slot is decided as empty, does the write get a new slot? Does that also happen after \
                    a crash?
                    """)
        }
    }

    private func appends(in value: String) -> [String] { value.split(separator: " ").map(String.init) }

    private func neverApplied(_ missing: Set<String>, by reader: Int) -> LabFailure {
        LabFailure(
            .notSettled, nodes: [reader], section: "step 4",
            message: """
                for \(Self.grace.inSeconds) s, reads at R\(reader) did not find these writes, which replicas had \
                taken on but not returned from: \(missing.sorted().joined(separator: ", ")).
                """,
            question: """
                If a write's slot is decided as empty, does the write get a new slot? Does that also happen after a \
                crash?
                """)
    }
}
