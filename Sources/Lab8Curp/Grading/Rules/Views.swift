import Harness
import LabKit

/// Checks that a witness never returns to an older view or forgets that it was frozen, even after a crash.
enum Views {
    /// Compares a server's state with its previous state.
    static func check(_ state: CurpState, of server: Int, since last: CurpState) throws(LabFailure) {
        let fact: String
        if state.view < last.view {
            fact = "was in \(last.view.oneLine), and now is in \(state.view.oneLine)"
        } else if max(state.frozenFor, state.view.term) < last.frozenFor {
            fact =
                "was frozen for the leader of term \(last.frozenFor), and now "
                + (state.frozenFor == 0 ? "is not frozen" : "is frozen for the leader of term \(state.frozenFor)")
        } else {
            return
        }
        throw LabFailure(
            .viewWentBack, nodes: [server], term: last.view.term, section: "3.4",
            message: "S\(server) \(fact).",
            question: """
                Does the witness ignore a marker or a Collect from an older leader? Are its view and the term for \
                which it is frozen saved to disk?
                """)
    }
}
