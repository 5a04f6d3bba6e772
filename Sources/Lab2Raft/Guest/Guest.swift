import CGuest
import IsolationGuest
import Lab2RaftSolution

/// The guest program. Each of its processes runs one of a submission's Raft servers, and contains no graders.
@main
enum Guest {
    static func main() {
        GuestProcess.serve(hook: quorum_global_hook()) { .raft(Raft.self, on: $0, peers: $1, me: $2, in: $3) }
    }
}
