/// A platform whose failure reports can name a method that the solution lacks.
package protocol MissingMethodObserver {
    /// Must not change the run or its digest, because released solutions rely on the default implementations.
    func defaultDidRun(for signature: String)
}

extension Node {
    /// Reports that a protocol's empty default ran. A method with a slightly different signature compiles without a
    /// warning, and is never called.
    func reportMissingMethod(_ signature: String) {
        (platform as? any MissingMethodObserver)?.defaultDidRun(for: signature)
    }
}
