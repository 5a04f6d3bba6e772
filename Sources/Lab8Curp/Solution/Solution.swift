// The graders import this module instead of the solution's own. Other public declarations in a solution, such as an
// operator or an extension of Int, therefore cannot affect them.

import Lab8Curp

/// The servers under test.
public typealias CurpServer = Lab8Curp.CurpServer

/// The clerk under test.
public typealias Clerk = Lab8Curp.Clerk
