// The graders import this module and not the solution's own, so that nothing else that a solution makes public, such as
// an operator or an extension of Int, can change their verdict.

import Lab2Raft

/// The servers under test.
public typealias Raft = Lab2Raft.Raft
