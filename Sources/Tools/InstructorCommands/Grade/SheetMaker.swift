import Bookkeeping
import Grading

/// Turns submissions into score sheets: by running their code, or by replaying their puzzle moves.
protocol SheetMaker {
    var options: GradeOptions { get }
    var exam: Exam { get }
    /// The tests with their default points, without the course's overrides.
    var usualExam: Exam { get }

    /// The inputs on which the verdicts depend, apart from the submission.
    func basis() throws -> GradeRecord.Basis
    /// Runs the hidden tests on the reference solution. The result is stored in every sheet created afterwards.
    /// - Parameters:
    ///   - earlier: the class's last check, which is kept if it still holds.
    ///   - doubt: gets a sentence for each test that cannot be scored or checked, and throws to stop the command.
    func checkHiddenTests(after earlier: ReferenceCheck?, doubt: ([String]) throws -> Void) throws
    func blankSheet(_ name: String, of intake: Submission.Intake) -> ScoreSheet
    /// - Parameter known: the verdicts of tests that need not run again.
    func grade(_ intake: Submission.Intake, as name: String, to file: SheetFile?, keeping known: [String: TestResult])
        throws -> ScoreSheet
}

extension SheetMaker {
    /// Does nothing by default, because puzzles have no hidden tests.
    func checkHiddenTests(after earlier: ReferenceCheck?, doubt: ([String]) throws -> Void) throws {}
}
