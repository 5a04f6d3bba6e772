// The only declarations of a solution that the tests can see. Tests import this module instead of the solution's, so
// other public declarations, such as an operator or an extension of Int, cannot change a verdict.

import Lab5MultiMaster

/// The replica under test.
public typealias Master = Lab5MultiMaster.Master
