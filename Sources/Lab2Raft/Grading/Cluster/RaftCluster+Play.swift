extension RaftCluster {
    /// Tells the invariants that a `labs play` user can now delay, duplicate or drop any request.
    package func expectPlayer() { rules.expectAdversary() }
}
