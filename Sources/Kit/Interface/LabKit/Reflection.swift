// What lab code holds of its machine leads to the platform, and from there to the whole run: other servers, their
// disks, the seed. `Mirror` and `dump` see stored properties whatever their access level, so these types show none.

extension Node: CustomReflectable {
    /// An empty mirror, so that lab code cannot reach the simulator through reflection.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension Peer: CustomReflectable {
    /// An empty mirror, so that lab code can reach another server only through RPCs.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension Disk: CustomReflectable {
    /// An empty mirror. Use `load` to read the disk.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension NodeClock: CustomReflectable {
    /// An empty mirror, so that a server can read only its own clock.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension NodeRandom: CustomReflectable {
    /// An empty mirror, so that a server cannot predict its random numbers.
    public var customMirror: Mirror { Mirror(self, children: []) }
}
