extension RaftCluster {
    /// Tells the invariants that a player can now delay, duplicate or drop any request.
    package func expectPlayer() { rules.expectAdversary() }
}
