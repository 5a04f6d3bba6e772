import Foundation

/// What one of a class has handed in, after intake. Nothing else reads a student's folder: a pipe, a huge file or a
/// folder without rights would stop whoever did, and with them the class.
package struct HandIn {
    /// The source files, or why there are none to grade.
    package let submission: Result<Submission, Refusal>

    /// - Parameters:
    ///   - entry: the student's folder or archive.
    ///   - place: an archive is unpacked there, in place of whatever was there before.
    ///   - labs: the names of all labs.
    ///   - folders: those of them that are read.
    /// - Throws: only what is not the submission's fault, such as that there is no `unzip`.
    package init(_ entry: ClassList.Entry, unpackedTo place: String, labs: [String], reading folders: [String]) throws {
        do {
            let folder = try ClassList.folder(of: entry, unpackedTo: place, labs: labs)
            submission = .success(try Submission(directory: folder, labs: folders))
        } catch let refusal as Refusal {
            submission = .failure(refusal)
        }
    }

    /// All of it that a score depends on.
    package var contents: [Data] {
        switch submission {
        case .success(let taken): taken.files.sorted { $0.key < $1.key }.flatMap { [Data($0.key.utf8), $0.value] }
        case .failure(let refusal): [Data(refusal.sentence.utf8)]
        }
    }
}
