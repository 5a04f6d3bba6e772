import Lab1Warmup

/// The server that the graders test.
public typealias WarmupSolutionServer = Lab1Warmup.Server
/// The clerk that the graders test.
public typealias WarmupSolutionClerk = Lab1Warmup.Clerk
