import Foundation

extension Submission {
    /// A submission's source files, or why it has none to grade.
    package typealias Intake = Result<Submission, Refusal>

    /// Reads a folder, an archive or a single Swift file.
    /// - Throws: only errors that are not the submission's fault, such as a missing program.
    package static func read(_ path: String, labs: LabFolders) throws -> Intake {
        try read([Upload(name: "", path: Array(path.utf8))], labs: labs)
    }

    package static func read(_ uploads: [Upload], labs: LabFolders) throws -> Intake {
        do { return .success(try Submission(uploads, labs: labs)) } catch let refusal as Refusal {
            return .failure(refusal)
        }
    }
}

extension Submission.Intake {
    /// All bytes that the score depends on, for the digest that decides whether to grade again.
    package var contents: [Data] {
        switch self {
        case .success(let taken):
            taken.files.sorted { $0.key < $1.key }.flatMap { [Data($0.key.utf8), $0.value] }
                + taken.form.graded.digested
        case .failure(let refusal): refusal.sentences.map { Data($0.utf8) }
        }
    }

    /// A submission that was refused gets the sheet of one in Swift.
    package var form: any GradedForm { ((try? get().form) ?? .swift).graded }

    /// Notes on the decisions made while reading the submission; nil if there were none.
    package var notes: [String]? { (try? get().notes).flatMap { $0.isEmpty ? nil : $0 } }
}
