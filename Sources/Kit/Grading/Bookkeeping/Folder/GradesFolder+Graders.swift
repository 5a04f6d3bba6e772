import GradePolicy
import Grading

/// A course keeps its grades by keeping its kit, so other graders run only if the instructor asks for that.
extension GradesFolder {
    /// Checks that an assignment, or the one that it supersedes, was graded with this kit's graders.
    /// - Parameters:
    ///   - shard: the part of the class that the command grades.
    ///   - regrades: whether the command has `--regrade`.
    /// - Returns: whether the graders have changed.
    /// - Throws: `Problem` if they have, unless `regrades` is true.
    @discardableResult
    package func checkGraders(
        of assignment: Assignment, in kit: String, shard: (number: Int, count: Int), regrades: Bool
    )
        throws -> Bool
    {
        let all: [GradeRecord] = [assignment, predecessor(of: assignment)].compactMap(\.self).flatMap {
            records(of: $0, inShard: shard.number, of: shard.count)
        }
        let changes: [Graders: [String]] = Set(all.compactMap(\.basis?.graders)).reduce(into: [:]) {
            $0[$1] = $1.changedFolders(in: kit)
        }
        let outdated: [GradeRecord] = all.filter { $0.basis?.graders.flatMap { changes[$0] } != [] }
        guard !outdated.isEmpty, !regrades else { return !outdated.isEmpty }
        let folders: String = Set(changes.values.joined()).sorted().joined(separator: ", ")
        let commit: String? = outdated.sorted { $0.checked ?? 0 > $1.checked ?? 0 }.compactMap(\.sheet.kit?.commit)
            .first
        let cause: String = folders.isEmpty ? "a kit before 2.0 graded it" : "see \(folders)"
        let remedy: String =
            if let commit, commit == KitVersion(ofKit: kit).commit {
                "The kit was at this same commit, so its uncommitted changes differ: to keep the grades, put them back "
                    + "as they were."
            } else {
                "To keep the grades, use the kit that gave them"
                    + (commit.map { ", which is commit \(String($0.prefix(12)).capped)" } ?? "")
                    + ", with the course file of that time."
            }
        throw Problem(
            "the graders have changed since \(assignment.title) was graded (\(cause)), so its grades could change. "
                .capped
                + "Nothing was run or written. \(remedy) To grade every submission with this kit, pass --regrade.")
    }

    /// A shard's folder keeps the records of submissions that have moved to another shard, and never updates them.
    private func records(of assignment: Assignment, inShard number: Int, of count: Int) -> [GradeRecord] {
        guard count > 1, let last = shards[assignment.key]?.last(where: { $0.number == number && $0.count == count })
        else { return records(of: assignment) }
        let names: Set<String> = Set(last.entries.shard(number, of: count).map(\.name))
        return records(of: assignment).filter { names.contains($0.sheet.name) }
    }
}
