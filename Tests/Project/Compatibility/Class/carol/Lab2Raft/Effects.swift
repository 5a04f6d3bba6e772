/// What a rule of the core leaves to do, besides the answer that it returns. `Raft.step` does it, once all is saved.
struct Effects {
    // 2A: requests to send, and to whom; whether to wait for a whole election time-out from now on; whether this server
    // has just won its election.
    // 2B: whether there is something to apply.
}
