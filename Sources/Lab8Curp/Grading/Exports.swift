// The tests of this lab also use the grading libraries of the labs that it builds on.
@_exported import KeyValueClients
@_exported import Lab7MembershipGrading
@_exported import Lab8CurpRules
