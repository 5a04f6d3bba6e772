// The only declarations of a solution that are visible to the graders. The graders import this module instead of the
// solution's own, so that other public declarations there, such as an operator or an extension of Int, cannot affect a
// verdict.

import Lab3KVRaft

/// The server under test.
public typealias KVServer = Lab3KVRaft.KVServer

/// The clerk under test.
public typealias Clerk = Lab3KVRaft.Clerk
