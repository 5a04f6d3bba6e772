import Bookkeeping
import Grading

/// Turns submissions into score sheets: by running their code, or by making their moves.
protocol SheetMaker {
    var options: GradeOptions { get }
    var exam: Exam { get }
    /// The tests with the points that they have before the course changes them.
    var usualExam: Exam { get }

    /// What the verdicts depend on, without a submission.
    func basis() throws -> GradeRecord.Basis
    /// - Parameter left: how many submissions may still be graded.
    func speedUp(for left: Int) throws
    func blankSheet(_ name: String, of intake: Submission.Intake) -> ScoreSheet
    func grade(_ intake: Submission.Intake, as name: String, to file: SheetFile?) throws -> ScoreSheet
}
