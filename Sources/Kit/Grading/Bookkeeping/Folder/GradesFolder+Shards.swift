import Foundation
import GradePolicy
import Grading

/// Stores what each shard was given, and finds the work that is not graded yet.
extension GradesFolder {
    private func shardsPath(_ key: String) -> String { "\(path)/shards/\(key).json" }

    func readShards() throws {
        let files: [String] = (try? FileManager.default.contentsOfDirectory(atPath: "\(path)/shards")) ?? []
        for file in files.sorted() where file.hasSuffix(".json") && !file.hasPrefix(".") {
            let key: String = String(file.dropLast(".json".count))
            let data: Data = FileManager.default.contents(atPath: shardsPath(key)) ?? Data()
            guard let own = try? JSONDecoder().decode([Shard].self, from: data), own.allSatisfy({ $0.count > 0 }) else {
                throw Problem("\(shardsPath(key)) is damaged: restore it, or delete it and grade \(key) again.")
            }
            shards[key] = own
        }
    }

    /// Records that this folder's command has begun, or has graded all that it was given.
    package func store(_ shard: Shard, of assignment: Assignment, isFinished: Bool) throws {
        var shard: Shard = shard
        shard.isFinished = isFinished
        shards[assignment.key]?.removeAll { $0.count != shard.count || $0.number == shard.number }
        try add([shard], to: assignment.key)
    }

    /// Keeps the latest run of each shard.
    func add(_ new: [Shard], to key: String) throws {
        var kept: [Shard] = []
        let all: [Shard] = (shards[key, default: []] + new).sorted {
            ($0.checked, $0.isFinished ? 1 : 0) < ($1.checked, $1.isFinished ? 1 : 0)
        }
        for shard in all {
            kept.removeAll { ($0.count != shard.count || $0.number == shard.number) && shard.updates($0) }
            kept.append(shard)
        }
        shards[key] = kept
        try Self.write(JSONSheet.encode(kept), to: shardsPath(key))
    }

    /// The submissions that wait to be graded, those whose records an interrupted command has not checked, and a
    /// warning for each shard that has to run.
    func backlog(of assignment: Assignment) -> (waiting: [Submitted], behind: Set<String>, warnings: [Notice]) {
        var waiting: [Shard.Entry] = []
        var behind: Set<String> = []
        var warnings: [Notice] = []
        var rest: [Shard] = shards[assignment.key] ?? []
        while let latest = rest.popLast() {
            let runs: [Shard] = rest.filter(latest.updates) + [latest]
            rest.removeAll(where: latest.updates)
            for number in stride(from: 1, through: min(latest.count, latest.entries.count), by: 1) {
                let own: [Shard.Entry] = latest.entries.shard(number, of: latest.count).filter {
                    latest.awaits($0, record: record(of: $0.name, in: assignment))
                }
                let run: Shard? = runs.last { $0.number == number }
                guard !own.isEmpty || run?.isFinished == false else { continue }
                if let run, !run.isFinished {
                    let names: [String] = run.entries.shard(number, of: run.count).map(\.name)
                    behind.formUnion(names.filter { record(of: $0, in: assignment)?.checked ?? 0 < run.checked })
                }
                waiting += own.filter { entry in !waiting.contains { $0.name == entry.name } }
                let subject: String = latest.count == 1 ? "the grading" : "shard \(number) of \(latest.count)"
                let finished: String = run?.entries == latest.entries ? "lacks records" : "ran before the class changed"
                let state: String = run.map { $0.isFinished ? finished : "did not finish" } ?? "is missing"
                warnings.add(
                    .unfinished,
                    "\(subject) of \(name(of: assignment)) \(state)"
                        + (own.isEmpty ? "" : ", which leaves \(counted(own.count, "submission")) ungraded")
                        + ". Run its labs grade\(latest.count == 1 ? " again" : ", and merge its folder").")
            }
        }
        guard let model = allRecords(of: assignment).max(by: { $0.checked ?? 0 < $1.checked ?? 0 }) else {
            return ([], [], warnings)
        }
        return (waiting.map { Submitted(waiting: $0, like: model) }, behind, warnings)
    }

    /// Nil unless a command stopped before its first record.
    package var interruptionAdvice: String? {
        shardsWithoutRecords.isEmpty ? nil : "Its labs grade was interrupted, so repeat that command."
    }

    /// A warning for each assignment whose shards all stopped before their first record.
    var shardsWithoutRecords: [Notice] {
        // A command's key changes after the build if one of its parts has no tests.
        let begun: [Shard] = storedAssignments.flatMap { shards[$0.key] ?? [] }
        return shards.sorted { $0.key < $1.key }.filter { _, own in
            guard let last = own.last, !last.isFinished else { return false }
            return !begun.contains { $0.command == last.command && $0.checked >= last.checked }
        }.map {
            Notice(
                .unfinished,
                "nothing of \($0.key) is graded yet. Repeat its labs grade, or delete \(shardsPath($0.key)).")
        }
    }
}
