/// Votes that the graders may have missed.
///
/// A server is inspected between steps, and one step may handle several messages. So a server can grant a vote and move
/// on to a newer term before the next inspection.
struct UnseenVotes {
    private struct Candidacy: Hashable {
        let server: Int
        let term: Int
    }

    /// For each receiver and sender, the sender's term when its latest request arrived.
    private var requestTerms: [[Int?]]
    private var voters: [Candidacy: Set<Int>] = [:]

    init(size: Int) {
        requestTerms = Array(repeating: Array(repeating: nil, count: size), count: size)
    }

    /// A request arrives from a server that is in `term`.
    mutating func requestDidArrive(at receiver: Int, from sender: Int, in term: Int) {
        requestTerms[receiver][sender] = term
    }

    /// Whether the sender's latest request to the receiver arrived while the sender was in `term`.
    func hasAsked(_ receiver: Int, by sender: Int, in term: Int) -> Bool { requestTerms[receiver][sender] == term }

    /// Records that a server passed through these terms uninspected, and may have voted for any candidate whose request
    /// had reached it.
    mutating func didMiss(_ server: Int, inTerms isMissed: (_ term: Int) -> Bool) {
        for (sender, term) in requestTerms[server].enumerated() {
            guard let term, isMissed(term) else { continue }
            voters[Candidacy(server: sender, term: term), default: []].insert(server)
        }
    }

    /// Whether a server may have voted for a candidate between two inspections.
    func contains(_ voter: Int, for candidate: Int, in term: Int) -> Bool {
        voters[Candidacy(server: candidate, term: term)]?.contains(voter) ?? false
    }
}
