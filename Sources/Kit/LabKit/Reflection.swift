// What lab code holds of its machine leads to the platform, and from there to the whole run: other servers, their
// disks, the seed. `Mirror` and `dump` see stored properties whatever their access level, so these types show none.

extension Node: CustomReflectable {
    /// Shows nothing: what a node stands on is not the server's to see.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension Peer: CustomReflectable {
    /// Shows nothing: the way to another server is a call.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension Disk: CustomReflectable {
    /// Shows nothing: what is on a disk, `load` tells.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension NodeClock: CustomReflectable {
    /// Shows nothing: a server knows no time but its own.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

extension NodeRandom: CustomReflectable {
    /// Shows nothing: the numbers to come are not the server's to see.
    public var customMirror: Mirror { Mirror(self, children: []) }
}
