/// Compares the order of a file's events with their `:time`.
package struct JepsenTimes {
    /// A warning about the first invocation that follows a completion in the file but has an earlier timestamp.
    package private(set) var warning: String?
    private var latestCompletion: (time: Int, line: Int)?

    package init() {}

    package mutating func add(_ event: JepsenEvent) {
        guard let time = event.time, warning == nil else { return }
        if event.kind == .ok, time > latestCompletion?.time ?? .min { latestCompletion = (time, event.line) }
        guard event.kind == .invoke, let latestCompletion, time < latestCompletion.time else { return }
        warning =
            "The time on line \(event.line) is earlier than the time on line \(latestCompletion.line). "
            + "As in Jepsen, the order of the file was used; sort the file if that order is wrong."
    }
}
