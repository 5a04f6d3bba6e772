import Lab5MultiMasterGrading
import LabKit

extension MultiMasterCluster {
    /// R2 fills a hole in R0's column with R0's vote. Of these two, only R2 knows of a write that has returned, so the
    /// slot depends on that write only if R2's request carries its view. An invariant checks that (`unrelatedSlots`).
    func fillAHoleWithItsOwner() async throws {
        let isFilled = world.mark("a replica fills a hole with the vote of one that has a smaller view")

        // R1 and R2 decide a write, of which R0 learns nothing.
        defer { messages.endAll() }
        messages.drop(.requests(from: [1, 2], to: [0]))
        messages.drop(.replies(from: [1, 2], to: [0]))
        try await end(of: append("c ", to: "y", by: 2))

        // R0's next write reaches no other replica.
        let held = hold("a4 ")
        let first = append("a4 ", to: "y", by: 0)
        try await until("R0 sends AcceptSlot for its write") { held.heldCount > 0 }
        guard let hole = ownSlot(of: first) else { return }

        // Another write reveals the hole. Of the requests for that slot, only those from R2 to R0 arrive. The
        // others are held, because a lost call fails so soon that R0's ballots would outrun R2's.
        messages.hold(.requests(AcceptSlot.self) { $0.slot == hole })
        messages.delay(.requests(AcceptSlot.self, from: [2], to: [0]) { $0.slot == hole }, by: .zero)
        let second = append("a5 ", to: "y", by: 0)
        isFilled.reach(if: try await world.wait(within: .seconds(3)) { inspect(2, hole)?.isCommitted ?? false })

        // The faults end, and all replicas must agree on the order.
        messages.endAll()
        for call in [first, second] { try await end(of: call) }
        try await expect(["c", "a4", "a5"], at: "y")
    }
}
