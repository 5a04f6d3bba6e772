import KeyValueClients
import LabKit
import SimulatedWorld

/// The steps that test compare-and-swap.
package enum Swaps {
    /// Starts a swap that expects no value.
    package static func begin(at key: String, by clerk: some CurpClerk) -> Task<Bool, any Error> {
        Task { try await clerk.hosted { try await clerk.compareAndSwap(key, old: "", new: "swapped") } }
    }

    package static func expectMismatchesToFail(by clerk: some CurpClerk) async throws {
        try await clerk.put("kept", "b")
        for old in ["", "a", "bb", "c"] {
            let hasSwapped = try await clerk.compareAndSwap("kept", old: old, new: "z")
            let value = try await clerk.get("kept")
            guard hasSwapped || value != "b" else { continue }
            throw LabFailure(
                .wrongValue, section: "3.2",
                message: """
                    'kept' was 'b', and a clerk asked to replace it with 'z' if it equals '\(old)'. The call returned \
                    \(hasSwapped), and the value is now '\(value)'.
                    """,
                question: """
                    Does the store compare the values for equality? Does the clerk compare the result with the \
                    expected value?
                    """
            ).about(["kept"])
        }
    }

    /// Each clerk increments a shared counter, and must see its own increments.
    package static func count(with clerks: [some CurpClerk], attempts: Int) async throws {
        let swaps = try await withThrowingTaskGroup(of: Int.self) { group in
            for clerk in clerks {
                let increments = { @Sendable @concurrent () async throws -> Int in
                    var swaps = 0
                    for _ in 0..<attempts {
                        let value = try await clerk.get("count")
                        let next: Int = try ReportedNumber(Int(value) ?? 0, as: "the counter", from: "get").adding(1)
                        guard try await clerk.compareAndSwap("count", old: value, new: "\(next)") else { continue }
                        swaps += 1
                        let seen = try await clerk.get("count")
                        if Int(seen) ?? 0 < next { throw Self.missed(next, seen) }
                    }
                    return swaps
                }
                group.addTask { try await clerk.hosted(increments) }
            }
            return try await group.reduce(0, +)
        }
        let reader = clerks[0]
        let total = try await reader.hosted { try await reader.get("count") }
        guard total != "\(swaps)" else { return }
        throw LabFailure(
            .wrongValue, section: "3.2.1",
            message: """
                \(clerks.count) clients incremented a counter with \(swaps) successful swaps, but its final value \
                is '\(total)'.
                """,
            question: """
                Does a duplicate command return its original result? Does a command with a conflict get its result \
                from the log?
                """
        ).about(["count"])
    }

    private static func missed(_ number: Int, _ seen: String) -> LabFailure {
        LabFailure(
            .wrongValue, section: "3.2",
            message: "a client successfully swapped a counter to \(number), but its next get returned '\(seen)'.",
            question: """
                Does a get wait for every pending write to its key, including compare-and-swap?
                """
        ).about(["count"])
    }
}
