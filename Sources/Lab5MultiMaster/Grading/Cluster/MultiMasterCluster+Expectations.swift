import Harness
import LabKit

// What scenarios expect.

extension MultiMasterCluster {
    /// Waits until something has happened.
    /// - Parameters:
    ///   - fact: what that is, in words: "R0 asks for its write to be accepted".
    ///   - roundTrips: how long it may take.
    /// - Throws: `tooSlow` if it happens late, and `notSettled` if it doesn't happen.
    public func until(_ fact: String, within roundTrips: Double = 100, _ hasHappened: () -> Bool) async throws {
        let requirement = enforce(roundTrips: roundTrips)
        awaited = (now, { fact })
        defer { awaited = nil }
        if try await wait(roundTrips: roundTrips, until: hasHappened) { return }
        try await awaitOverdue(citing: requirement, until: hasHappened) { kind in
            LabFailure(
                kind, section: "rule 9",
                message: "in \(roundTrips.formatted()) round trips it didn't happen that \(fact).",
                question: "What does the replica wait for? One of the others is enough, and one may be silent.")
        }
    }

    /// A call must end in time, from now on.
    /// - Returns: what a read has found; nil for a write.
    /// - Throws: `tooSlow` or `notSettled`.
    @discardableResult
    public func end(of call: ClientCall, within roundTrips: Double = 100) async throws -> String? {
        let (limit, requirement) = (world.now + roundTrip * (roundTrips + 0.01), enforce(roundTrips: roundTrips))
        awaited = (now, { "R\(call.replica) returns from \(call.write?.oneLine ?? "a read")" })
        defer { awaited = nil }
        let isOver = { call.isOver }
        if try await wait(roundTrips: roundTrips + 1, until: isOver), let end = call.end, end <= limit {
            return call.value
        }
        let deed = call.write.map { "do \($0.oneLine)" } ?? "let its store be read"
        let places = slots(of: call).map { slot in
            let known = (0..<size).map { "R\($0) \(words(of: inspect($0, slot)))" }
            return " \(slot): \(known.joined(separator: ", "))."
        }
        try await awaitOverdue(citing: requirement, until: isOver) { kind in
            LabFailure(
                kind, nodes: [call.replica], section: "rule 9",
                message: """
                    R\(call.replica) was asked to \(deed), and has not returned after \(roundTrips.formatted()) round \
                    trips, though another replica answers it.\(places.joined())
                    """,
                question: """
                    Whom does the replica ask, how long does it wait for one that is silent, and who is asked then? \
                    And who finishes the slots that this one waits for, and how many at a time? If a write has lost \
                    its slot: does it get another, each time?
                    """)
        }
        return call.value
    }

    /// A write must take one round trip.
    /// - Throws: `tooSlow`.
    public func expectOneRoundTrip(_ call: ClientCall) async throws {
        try await end(of: call)
        guard let end = call.end, let write = call.write else { return }
        let roundTrips = (end - call.start) / roundTrip
        world.enforces(1, "round trip", .tooSlow)
        guard roundTrips > 1.01 else { return }
        let failure = LabFailure(
            .tooSlow, nodes: [call.replica], section: "rule 8",
            message: """
                \(write.oneLine) took R\(call.replica) \
                \(roundTrips.formatted(.number.precision(.fractionLength(0...2)))) round trips. One is enough: to one \
                of the others and back.
                """,
            question: """
                What does the replica do before it asks, and what after the answer? Nobody else proposes in its \
                column, and one of the others with itself is a majority.
                """)
        try world.report(failure)
    }

    private func words(of state: SlotState?) -> String {
        guard let state else { return "is down" }
        guard let value = state.value else { return "knows nothing" }
        if state.isCommitted { return "knows it is \(value.oneLine)" }
        return state.voted == .zero
            ? "has written down \(value.oneLine)" : "accepted \(value.oneLine) in \(state.voted.words)"
    }

    /// A key must hold this, in every order in which replicas read it.
    /// - Throws: `wrongStore`.
    public func expect(_ expected: Set<String>, at key: String = "x", by readers: [Int] = [0, 1, 2]) async throws {
        for reader in readers {
            let value = try await end(of: read(key, by: reader)) ?? ""
            let parts = value.split(separator: " ").map(String.init)
            guard parts.count != expected.count || Set(parts) != expected else { continue }
            throw LabFailure(
                .wrongStore, nodes: [reader], section: "rule 12",
                message: """
                    R\(reader)'s store has '\(value)' at '\(key)', where \(expected.sorted().joined(separator: ", ")) \
                    were written, each once.
                    """,
                question: """
                    A write that a replica has taken on is done once: what becomes of it if its slot is given to \
                    something else, or if the replica crashes?
                    """)
        }
    }
}
