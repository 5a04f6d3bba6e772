import Harness
import LabKit

// Released names that instructors' own tests may still use.

extension CurpCluster {
    /// A leader and the view that it has opened.
    @available(*, deprecated, renamed: "LeaderView")
    public typealias Reign = LeaderView

    /// The given leader and its current view.
    @available(*, deprecated, renamed: "leaderView(of:)")
    public func reign(of leader: Int) -> LeaderView { leaderView(of: leader) }

    /// Checks that compare-and-swap fails unless the value is exactly the expected one.
    @available(*, deprecated, renamed: "expectMismatchedSwapsToFail()")
    public func swapInVain() async throws { try await expectMismatchedSwapsToFail() }

    /// Crashes the leader, and elects a server that is still in the previous view.
    @available(*, deprecated, renamed: "lose(_:to:isolatedBy:_:)")
    public func lose(
        _ active: LeaderView, to late: Int, whoWasDeafBy isolation: [MessageRule], _ script: ScriptedClient
    ) async throws {
        try await lose(active, to: late, isolatedBy: isolation, script)
    }
}
