import GradePolicy
import Grading

/// `labs grade --dry-run`: shows what intake makes of each submission. It builds nothing and writes nothing.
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

    /// The same for a class, and then how it matches the roster.
    static func report(_ entries: [(ClassList.Entry, Submission.Intake)], roster: Roster?) -> Int32 {
        let status = report(entries.map { ($0.name, $1) })
        if let roster {
            let match = RosterMatch(roster, entries.map { ($0.0.name, $0.0.author) })
            print((match.report + [match.summary]).joined(separator: "\n"))
        }
        return status
    }
}
