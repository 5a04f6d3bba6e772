// The only declarations of a solution that are visible to the graders. The graders import this module instead of the
// solution's own, so that other public declarations there, such as an operator or an extension of Int, cannot affect a
// verdict.

import Lab4ShardMaster

/// The server under test.
public typealias ShardMaster = Lab4ShardMaster.ShardMaster

/// The clerk under test.
public typealias Clerk = Lab4ShardMaster.Clerk
