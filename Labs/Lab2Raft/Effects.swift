/// The work that a method of the core leaves for the actor. `Raft.step` carries it out after the state is saved.
/// See the example in Sources/Lab2Raft/HANDOUT.md#background.
struct Effects {
    // Step 1 (2A): whether to reset the election timer.
    // Step 2 (2A): the requests to send and their receivers.
    // Step 3 (2A): whether this server has just won an election.
    // Step 7 (2B): whether there are new committed entries to apply.
}
