import CGuest
import IsolationGuest
import Lab2RaftSolution

/// The program of which each process runs one of a submission's Raft servers. It contains no graders.
@main
enum Guest {
    static func main() {
        GuestProcess.serve(hook: quorum_global_hook()) { .raft(Raft.self, on: $0, peers: $1, me: $2, in: $3) }
    }
}
