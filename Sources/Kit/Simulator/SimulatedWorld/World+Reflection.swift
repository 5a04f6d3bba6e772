extension World: CustomReflectable {
    /// An empty mirror, so that lab code cannot reach the seed or the servers' disks through reflection.
    @_optimize(none)
    public var customMirror: Mirror { Mirror(self, children: []) }
}
