import LabKit

/// Selects the commands that a new leader must append before its marker: all that a client may have completed.
enum Recovery {
    /// Selects the commands to recover.
    /// - Parameter reports: the replies to `Collect`, by server ID.
    /// - Returns: the commands. They commute, so any deterministic order is correct.
    static func commands(in reports: [Int: Collect.Reply]) -> [CurpCommand] {
        // 8B: See Sources/Lab8Curp/HANDOUT.md#step-5-recovery.
        []
    }
}
