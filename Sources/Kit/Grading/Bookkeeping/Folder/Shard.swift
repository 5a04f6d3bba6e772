import Foundation
import GradePolicy
import Grading

/// What one `labs grade --class` was given. It is stored before any test runs, so that a merge can tell ungraded work
/// from absent work. A whole class is shard 1 of 1.
package struct Shard: Codable, Equatable {
    struct Entry: Codable, Equatable {
        let name: String
        let author: Author
        let source: String
    }

    package let number, count: Int
    /// The whole class, so that any shard can say what a missing one was to grade.
    let entries: [Entry]
    /// The labs and parts on the command line.
    let command: [String]
    /// When the class folder was read, as in `GradeRecord.checked`.
    let checked: Double
    var isFinished: Bool = false

    package init(_ number: Int, of count: Int, in download: [Submitted], command: [String]) {
        self.number = number
        self.count = count
        self.command = command
        entries = download.map { Entry(name: $0.name, author: $0.author, source: $0.source ?? "") }
        checked = Date().timeIntervalSince1970
    }

    /// Whether this list of the class takes the place of an earlier one. Another section of the course, or a few
    /// submissions that were graded again on their own, say nothing about the rest of that list.
    func updates(_ earlier: Shard) -> Bool {
        let shared: Int = Set(entries.map(\.name)).intersection(earlier.entries.map(\.name)).count
        return count > 1 && count == earlier.count ? shared > 0 : 2 * shared > earlier.entries.count
    }

    /// Whether a submission still has to be graded, given its stored record.
    func awaits(_ entry: Entry, record: GradeRecord?) -> Bool {
        guard let record else { return true }
        guard record.checked ?? 0 < checked else { return false }
        // The text of a refusal, and so its digest, can differ between machines.
        let sources: [String] = [entry.source, record.basis?.submission ?? entry.source]
        return record.isRemoved || sources[0] != sources[1] && !sources.allSatisfy { $0.hasPrefix(GradeRecord.unread) }
    }
}
