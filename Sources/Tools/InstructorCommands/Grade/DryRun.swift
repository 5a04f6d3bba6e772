import GradePolicy
import Grading

/// `labs grade --dry-run`: shows whether each submission would be accepted. It builds nothing and writes nothing.
enum DryRun {
    /// - Returns: the exit status: 5 if a submission is refused, and otherwise 0.
    static func report(_ submissions: [(name: String, intake: Submission.Intake)]) -> Int32 {
        var refused = 0
        for (name, intake) in submissions {
            switch intake {
            case .success(let submission):
                let labs = submission.labs.sorted().joined(separator: ", ")
                print("ok       \(name.capped): \(counted(submission.files.count, "file")) of \(labs)")
                for text in submission.notes { print("           note: \(text)") }
            case .failure(let refusal):
                refused += 1
                print("refused  \(name.capped)")
                for sentence in refusal.sentences { print("           \(sentence.capped)") }
            }
        }
        print("\(counted(submissions.count, "submission")): \(submissions.count - refused) ok, \(refused) refused")
        return refused == 0 ? 0 : 5
    }
}
