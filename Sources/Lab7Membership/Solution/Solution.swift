// The graders import this module instead of the solution's own. Other public declarations in a solution, such as an
// operator or an extension of Int, therefore cannot affect them.

import Lab7Membership

/// The servers under test.
public typealias MemberServer = Lab7Membership.MemberServer
