// These types refer to the platform, and through it to other servers, their disks and the seed. `Mirror` and `dump`
// ignore access control, so the types must hide their stored properties from reflection.

extension Node: CustomReflectable {
    /// An empty mirror, so that lab code cannot reach the simulator through reflection.
    @_optimize(none)
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension Peer: CustomReflectable {
    /// An empty mirror, so that lab code can reach another server only through RPCs.
    @_optimize(none)
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension Disk: CustomReflectable {
    /// An empty mirror. Use `load` to read the disk.
    @_optimize(none)
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension NodeClock: CustomReflectable {
    /// An empty mirror, so that a server can read only its own clock.
    @_optimize(none)
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension NodeRandom: CustomReflectable {
    /// An empty mirror, so that a server cannot predict its random numbers.
    @_optimize(none)
    public var customMirror: Mirror { Mirror(self, children: []) }
}
