// The only declarations of a solution that are visible to the graders. The graders import this module instead of the
// solution's own, so that other public declarations there, such as an operator or an extension of Int, cannot affect a
// verdict.

import MIT5ShardKV

/// The groups' server under test.
public typealias ShardServer = MIT5ShardKV.ShardServer

/// The controller under test.
public typealias ShardController = MIT5ShardKV.ShardController

/// The clerk under test.
public typealias ShardClerk = MIT5ShardKV.ShardClerk
