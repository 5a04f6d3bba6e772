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
    }

    private(set) var seeds: [UInt64] = []
    /// The file that holds them, or will.
    private(set) var file: String?
    /// Says why their number differs from the requested or the stored one.
    private(set) var note: String?
    /// The file that lacks some of them, its contents if it exists, and how many seeds it has.
    private(set) var unsaved: (path: String, data: Data?, count: Int)?

    /// No seeds, for puzzles.
    init() {}

    /// Reads the seeds file if it exists, and otherwise draws new seeds.
    /// - Parameter earlier: nil for a new assignment, whose seeds must cover every kind of fault.
    init(_ wish: Wish, for request: GradeRequest, in folder: GradesFolder, after earlier: EarlierGrading?) throws {
        let wanted: Int = wish.count ?? wish.usual ?? Course.defaultSeeds
        if case .all(_, _?, let shard) = request.subject, shard.count > 1,
            wish.file.map(FileManager.default.fileExists) != true
        {
            throw CommandError(
                "--shard needs --seeds-file FILE, the same for all shards. Make it first with: "
                    + Self.command(making: wanted, in: wish.file ?? "exam.seeds"), status: 2)
        }
        // A class's seeds are stored, so that resumed grading uses the same ones.
        file = earlier?.seeds?.path ?? wish.file ?? request.folder.map { "\($0)/seeds" }
        guard let path = file, earlier?.seeds != nil || FileManager.default.fileExists(atPath: path) else {
            seeds = SeedList.drawn(wanted)
            unsaved = file.map { ($0, nil, 0) }
            return
        }
        let data: Data? = earlier?.seeds?.data ?? folder.contents(of: path)
        let stored: [UInt64] = try SeedList.read(path, data: data)
        let isOwn: Bool = wish.file == nil
        // Use only as many seeds as last time: another assignment may have appended more to the shared file.
        let lastCount: Int? = isOwn || earlier?.seeds != nil ? earlier?.sheet.seeds : nil
        seeds = Array(stored.prefix(wish.count ?? lastCount ?? .max))
        if earlier == nil { try check(path, atLeast: isOwn ? 0 : wanted, wanted: wanted) }
        if wanted > stored.count, isOwn, wish.count != nil || earlier == nil {
            note = "\(path) had \(counted(stored.count, "seed")), and now gets \(wanted - stored.count) more."
            seeds = SeedList.drawn(wanted, keeping: stored)
            unsaved = (path, data, stored.count)
        } else if let count = wish.count, count > stored.count {
            note = "\(path) has only \(counted(stored.count, "seed")), not \(count). Add more lines to it."
        } else if isOwn, wish.count == nil {
            let usual: Int = wish.usual ?? (earlier == nil ? Course.defaultSeeds : stored.count)
            guard usual != seeds.count else { return }
            note = "the class keeps its \(counted(seeds.count, "seed")). To use \(usual), pass --seeds \(usual)."
        }
    }

    func save() throws {
        guard let unsaved else { return }
        guard let data = unsaved.data else { return try SeedList.write(seeds, to: unsaved.path) }
        try SeedList.append(Array(seeds[unsaved.count...]), to: unsaved.path, holding: data)
    }

    private func check(_ path: String, atLeast least: Int, wanted: Int) throws {
        let shortage: String? =
            seeds.count < least ? "it has \(counted(seeds.count, "seed")), and each test needs \(least)" : nil
        guard let fault = SeedList.gap(in: seeds) ?? shortage else { return }
        throw CommandError(
            "\(path) cannot grade a new assignment, because \(fault). Make a new file with this command, and pass "
                + "that file as --seeds-file:\n    \(Self.command(making: wanted, in: "new.seeds"))\n"
                + "For an appeal, pass --solution, and name the class's folder of grades as --seeds-file.", status: 2)
    }

    private static func command(making count: Int, in file: String) -> String {
        "labs grade --seeds-file \(file.shellQuoted) --seeds \(count)"
    }
}

/// `labs grade --seeds-file FILE`, without anything to grade: writes a new seeds file.
func makeSeedsFile(_ arguments: inout Arguments) throws -> Int32 {
    let path: String = try arguments.option("--seeds-file") ?? ""
    let count: Int = try arguments.number("--seeds", in: 1...10_000) ?? Course.current.seeds ?? Course.defaultSeeds
    try arguments.finish()
    // `attributesOfItem` also sees a dangling link.
    guard (try? FileManager.default.attributesOfItem(atPath: path)) == nil else {
        throw CommandError(
            "\(path) already exists, and grades may depend on it. To make new seeds, name another file. To grade with "
                + "these, add --solution DIR, or --class DIR with --to OUT.", status: 2)
    }
    try SeedList.write(SeedList.drawn(count), to: path)
    print("Wrote \(counted(count, "seed")) to \(path). Keep the file secret until the deadline.")
    return 0
}
