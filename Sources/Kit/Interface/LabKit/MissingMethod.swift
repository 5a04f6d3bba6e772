/// A platform whose failure reports can name a method that the solution lacks.
package protocol MissingMethodObserver {
    /// Notes that a method's default implementation ran. This must not change the run or its digest, because correct
    /// solutions rely on those defaults.
    func defaultDidRun(for signature: String)
}

extension Node {
    /// Reports that a protocol's empty default implementation ran. The solution may have meant to implement the method:
    /// a slightly wrong signature compiles without a warning, and is never called.
    func reportMissingMethod(_ signature: String) {
        (platform as? any MissingMethodObserver)?.defaultDidRun(for: signature)
    }
}
