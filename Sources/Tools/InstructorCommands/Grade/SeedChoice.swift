import Bookkeeping
import Foundation
import GradePolicy
import Grading

/// Chooses the seeds for `labs grade`, and prints a note if their number differs from the requested one.
struct SeedChoice {
    /// `--seeds` and `--seeds-file`.
    let count: Int?
    let file: String?
    /// The default number of seeds for the course or the scoring method.
    let usual: Int?
    /// The number of seeds with which the assignment was last graded.
    let earlier: Int?
    let isDryRun: Bool

    /// Reads the seeds file if it exists. Otherwise draws new seeds, and saves them if there is a path.
    func seeds(for subject: GradeOptions.Subject, in folder: GradesFolder) throws -> [UInt64] {
        var path = file
        // Store a class's seeds in a file, so that resumed grading and all shards use the same ones.
        if case .all(_, let out?, let shard) = subject, !isDryRun {
            if shard.count > 1, !(file.map { FileManager.default.fileExists(atPath: $0) } ?? false) {
                throw CommandError(
                    "--shard needs --seeds-file FILE, the same for all shards: create it first, one seed per line.",
                    status: 2)
            }
            path = file ?? "\(out)/seeds"
        }
        guard let path, FileManager.default.fileExists(atPath: path) else {
            let seeds = SeedList.drawn(count ?? usual ?? Course.defaultSeeds)
            if let path, !isDryRun { try SeedList.write(seeds, to: path) }
            return seeds
        }
        // An appeal grades one submission with the seeds file of a class's folder, which may have been migrated.
        var owner: GradesFolder = folder
        if case .solution = subject {
            owner = (try? GradesFolder(URL(filePath: path).deletingLastPathComponent().path)) ?? folder
        }
        let data: Data? = owner.contents(of: path)
        let stored = try SeedList.read(path, data: data)
        if let count, count > stored.count {
            guard file == nil else {
                note("note: \(path) has only \(counted(stored.count, "seed")), not \(count). Add more lines to it.")
                return stored
            }
            note("note: \(path) had \(counted(stored.count, "seed")), and now gets \(count - stored.count) more.")
            return try SeedList.extend(path, data: data, to: count)
        }
        guard file == nil, count == nil else { return Array(stored.prefix(count ?? .max)) }
        // Use only as many seeds as last time: another assignment may have appended more to the shared file.
        let seeds = Array(stored.prefix(earlier ?? .max))
        let wanted: Int = usual ?? (earlier == nil ? Course.defaultSeeds : stored.count)
        if wanted != seeds.count {
            note("note: the class keeps its \(counted(seeds.count, "seed")). To use \(wanted), pass --seeds \(wanted).")
        }
        return seeds
    }
}
