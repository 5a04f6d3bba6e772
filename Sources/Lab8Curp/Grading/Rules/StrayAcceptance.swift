import Harness
import LabKit

/// A server accepted a command for one view, and recorded it in another.
///
/// This is not a failure by itself. It is remembered so that the report of a resulting failure blames the server and
/// not the clerk, which cannot detect the mismatch.
struct StrayAcceptance {
    private static let effects: [LabFailure.Kind] = [.notRecoverable, .lostRecord, .wrongValue, .resultChanged]

    let server: Int
    let command: CurpCommand
    let named: View
    let actual: View

    /// Prepends this cause to the message of a later failure that it can explain.
    func explain(_ failure: LabFailure) -> LabFailure {
        guard Self.effects.contains(failure.kind) else { return failure }
        let kind: LabFailure.Kind = failure.kind.isPrecursor ? .wronglyAccepted : .wronglyAccepted.asHarm
        return LabFailure(
            kind, nodes: ([server] + failure.nodes).uniqued(), term: named.term, section: "3.4",
            message: """
                S\(server) was in \(actual.oneLine) when it accepted this command for \(named.oneLine): \
                \(command.oneLine). Later, \(failure.message)
                """,
            question: "Does a server refuse Record and Propose unless the request names exactly the server's own view?"
        ).about([command.key]).citing("8B.5")
    }
}
