// The only declarations of a solution that are visible to the graders. The graders import this module instead of the
// solution's own, so that other public declarations there, such as an operator or an extension of Int, cannot affect a
// verdict.

import MIT1MapReduce

/// The coordinator under test.
public typealias Coordinator = MIT1MapReduce.Coordinator

/// The worker under test.
public typealias Worker = MIT1MapReduce.Worker
