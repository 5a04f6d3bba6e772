import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading

/// The seeds for `labs grade`. New ones are stored only by `save`.
struct SeedChoice {
    struct Wish {
        /// `--seeds` and `--seeds-file`.
        let count: Int?
        let file: String?
        /// The default number of seeds for the course or the scoring method.
        let usual: Int?
        /// The number of seeds with which the assignment was last graded.
        let earlier: Int?
    }

    private(set) var seeds: [UInt64] = []
    /// Says why their number differs from the requested or the stored one.
    private(set) var note: String?
    /// The file that lacks some of them, its contents if it exists, and how many seeds it has.
    private(set) var unsaved: (path: String, data: Data?, count: Int)?

    /// No seeds, for puzzles.
    init() {}

    /// Reads the seeds file if it exists, and otherwise draws new seeds.
    init(_ wish: Wish, for request: GradeRequest, in folder: GradesFolder) throws {
        if case .all(_, _?, let shard) = request.subject, shard.count > 1,
            wish.file.map(FileManager.default.fileExists) != true
        {
            throw CommandError(
                "--shard needs --seeds-file FILE, the same for all shards: create it first, one seed per line.",
                status: 2)
        }
        // A class's seeds are stored, so that resumed grading uses the same ones.
        let file: String? = wish.file ?? request.folder.map { "\($0)/seeds" }
        guard let path = file, FileManager.default.fileExists(atPath: path) else {
            seeds = SeedList.drawn(wish.count ?? wish.usual ?? Course.defaultSeeds)
            unsaved = file.map { ($0, nil, 0) }
            return
        }
        // An appeal grades one submission with the seeds file of a class's folder, which may have been migrated.
        var owner: GradesFolder = folder
        if case .solution = request.subject {
            owner = (try? GradesFolder(URL(filePath: path).deletingLastPathComponent().path)) ?? folder
        }
        let data: Data? = owner.contents(of: path)
        let stored: [UInt64] = try SeedList.read(path, data: data)
        // Use only as many seeds as last time: another assignment may have appended more to the shared file.
        seeds = Array(stored.prefix(wish.count ?? (wish.file == nil ? wish.earlier : nil) ?? .max))
        let wanted: Int = wish.usual ?? (wish.earlier == nil ? Course.defaultSeeds : stored.count)
        if let count = wish.count, count > stored.count, wish.file == nil {
            note = "\(path) had \(counted(stored.count, "seed")), and now gets \(count - stored.count) more."
            seeds = SeedList.drawn(count, keeping: stored)
            unsaved = (path, data, stored.count)
        } else if let count = wish.count, count > stored.count {
            note = "\(path) has only \(counted(stored.count, "seed")), not \(count). Add more lines to it."
        } else if wish.file == nil, wish.count == nil, wanted != seeds.count {
            note = "the class keeps its \(counted(seeds.count, "seed")). To use \(wanted), pass --seeds \(wanted)."
        }
    }

    func save() throws {
        guard let unsaved else { return }
        guard let data = unsaved.data else { return try SeedList.write(seeds, to: unsaved.path) }
        try SeedList.append(Array(seeds[unsaved.count...]), to: unsaved.path, holding: data)
    }
}
