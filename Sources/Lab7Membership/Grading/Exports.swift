// The tests of this lab also use the grading libraries of the labs that it builds on.
@_exported import Lab2RaftGrading
