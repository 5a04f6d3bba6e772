// The only declarations of a solution that the tests can see. Tests import this module instead of the solution's, so
// other public declarations, such as an operator or an extension of Int, cannot change a verdict.

import Lab5PaxosKV

/// The server under test.
public typealias PaxosServer = Lab5PaxosKV.PaxosServer

/// The clerk under test.
public typealias Clerk = Lab5PaxosKV.Clerk
