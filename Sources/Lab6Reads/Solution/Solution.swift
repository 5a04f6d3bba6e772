// The only declarations of a solution that the tests can see. Tests import this module instead of the solution's, so
// other public declarations, such as an operator or an extension of Int, cannot change a verdict.

import Lab6Reads

/// The server under test.
public typealias ReadServer = Lab6Reads.ReadServer

/// The clerk under test.
public typealias Clerk = Lab6Reads.Clerk
