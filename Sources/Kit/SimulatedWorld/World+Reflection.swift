extension World: CustomReflectable {
    /// Shows nothing: lab code that came by a world would find the seed in it, and every server's disk.
    public var customMirror: Mirror { Mirror(self, children: []) }
}
