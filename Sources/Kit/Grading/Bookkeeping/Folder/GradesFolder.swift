import Foundation
import GradePolicy
import Grading

/// The folder that `labs grade --class` writes: the settings (`Facts`) of each assignment, and a record and a report
/// for each of its submissions.
///
/// The first assignment's files lie directly in `records` and `reports`, and those of later ones in subfolders. A
/// record that is replaced moves to `history`.
package final class GradesFolder {
    /// The stored state of the grade lists and exports.
    struct State: Codable {
        /// Nil before format 2.
        var format: Int? = GradesFolder.format
        /// By the assignment's key.
        var lists: [String: GradeList] = [:]
        var exports: ExportLog = ExportLog()
        /// The roster that was passed last.
        var roster: CSVTable?
        /// Maps `gradebook.csv` and `feedback.zip` to the keys of the assignments that each file covers.
        var contents: [String: String] = [:]
        /// Maps the same files to the keys of the assignments whose latest changes they lack. Nil in older folders.
        var stale: [String: [String]]?
        /// The seeds that sheets have shown, by the assignment's key. Nil if there are none.
        var revealed: [String: [RevealedSeed]]?
        /// Digests of the notes that have been shown. Nil in older folders.
        var notes: [Int]?
        /// The texts of the instructor's files that the migration has converted, by the digests of their bytes.
        var convertedTexts: [String: String]?
    }

    private struct Stored {
        /// The path relative to `records` and `reports`, without a suffix.
        let file: String
        var record: GradeRecord
    }

    /// The number of the format that this kit writes. The folder Migration converts what came before.
    static let format: Int = 2

    package let path: String
    /// A sentence for each record that cannot be decoded.
    package private(set) var unreadable: [String] = []
    var state: State = State()
    /// By the assignment's key.
    var facts: [String: Facts] = [:]
    /// By the assignment's key, oldest first.
    var shards: [String: [Shard]] = [:]
    /// The rosters that were stored before this command, which may have replaced them.
    private(set) var earlierRosters: [CSVTable] = []
    /// Set by `resolve`.
    var target: Target?
    /// Notices for the instructor, printed at the end of the run.
    var notices: [Notice] = []
    /// The codes of the doubts that this command has met, also of those that are confirmed.
    var askedCodes: Set<String> = []
    /// How many submissions were graded again, for each reason.
    var regraded: [String: Int] = [:]
    /// The names of the submissions whose stored records call a hidden test public, by the assignment's key.
    var exposed: [String: Set<String>] = [:]
    /// Whether the state and the facts on disk are in the current format.
    private var isSaved: Bool = false
    /// By the assignment's key and the submission's name.
    private var stored: [String: [String: Stored]] = [:]
    /// The assignments that have records directly in `records`.
    private var keysAtTop: Set<String> = []

    private var statePath: String { "\(path)/history/state.json" }

    /// Creates an empty in-memory folder, for a dry run that has no output folder.
    package init() {
        path = ""
    }

    /// Reads a folder, which need not exist. It writes nothing.
    /// - Throws: `Problem` if its stored state or facts are damaged, or if a later kit wrote it.
    package init(_ path: String) throws {
        self.path = path
        try checkAccess()
        try readRecords()
        for key in stored.keys.sorted() {
            guard let data = FileManager.default.contents(atPath: factsPath(key)) else { continue }
            guard let own = try? JSONDecoder().decode(Facts.self, from: data) else {
                throw Problem(
                    "\(factsPath(key)) is damaged: restore it, or delete it and grade \(key) again with its "
                        + "roster and options.")
            }
            facts[key] = own.migrated
        }
        try readState()
        earlierRosters = ([state.roster] + facts.sorted { $0.key < $1.key }.map(\.value.roster)).compactMap(\.self)
        try readShards()
        rememberRevealedSeeds()
    }

    /// What cannot be read would otherwise count as missing, and be overwritten.
    private func checkAccess() throws {
        let facts: [String] = (try? FileManager.default.contentsOfDirectory(atPath: "\(path)/facts")) ?? []
        for name in ["records", "shards", "history/state.json", "changes.csv", "facts"] + facts.map({ "facts/\($0)" })
        where access("\(path)/\(name)", R_OK) != 0 && errno == EACCES {
            throw Problem("\(path)/\(name) cannot be read. Ask its owner to share the folder with a group of yours.")
        }
    }

    private func readRecords() throws {
        let files = (FileManager.default.subpaths(atPath: "\(path)/records") ?? []).filter { $0.hasSuffix(".json") }
        for file in files.sorted() where !file.split(separator: "/").contains(where: { $0.hasPrefix(".") }) {
            let data = FileManager.default.contents(atPath: "\(path)/records/\(file)") ?? Data()
            let record: GradeRecord
            do {
                record = migrated(try JSONDecoder().decode(GradeRecord.self, from: data), from: data)
            } catch let problem as Problem {
                throw Problem("\(path)/records/\(file) \(problem)".capped)
            } catch {
                unreadable.append("\(path)/records/\(file) is damaged, or was written by a later version".capped)
                continue
            }
            let key = record.assignment.key
            if stored[key]?[record.sheet.name]?.record.checked ?? 0 > record.checked ?? 0 { continue }
            stored[key, default: [:]][record.sheet.name] = Stored(file: String(file.dropLast(5)), record: record)
            if !file.contains("/") { keysAtTop.insert(key) }
        }
    }

    private func readState() throws {
        struct Header: Decodable { let format: Int? }
        let data: Data? = FileManager.default.contents(atPath: statePath)
        if data == nil, stored.isEmpty { return }
        let format: Int? = data.flatMap { try? JSONDecoder().decode(Header.self, from: $0) }?.format
        guard format ?? 0 <= Self.format else {
            throw Problem("\(path) was written by a later version of Quorum. Update the kit.")
        }
        if let saved = data.flatMap({ try? JSONDecoder().decode(State.self, from: $0) }) {
            state = saved
            isSaved = format == Self.format
            if !isSaved { try migrate(from: nil) }
        } else if let earlier = EarlierFolder(state: data) {
            try migrate(from: earlier)
        } else {
            throw Problem("\(statePath) is damaged: restore it, or delete it. No grade is in it.")
        }
    }

    /// The command that computes this folder's grades again.
    var mergeCommand: String { "labs merge \(path.shellQuoted) --to \(path.shellQuoted)" }

    func factsPath(_ key: String) -> String { "\(path)/facts/\(key).json" }

    // MARK: - Reading

    /// All assignments that have records, sorted by their lab parts.
    var storedAssignments: [Assignment] {
        stored.sorted { $0.key < $1.key }.compactMap { _, records in
            records.values.max { ($0.record.checked ?? 0, $0.file) < ($1.record.checked ?? 0, $1.file) }?.record
                .assignment
        }
    }

    /// The records of the submissions that are in the class folder, sorted by name.
    package func records(of assignment: Assignment) -> [GradeRecord] {
        allRecords(of: assignment).filter { !$0.isRemoved }
    }

    func allRecords(of assignment: Assignment) -> [GradeRecord] {
        (stored[assignment.key] ?? [:]).sorted { $0.key < $1.key }.map(\.value.record)
    }

    func record(of name: String, in assignment: Assignment) -> GradeRecord? { stored[assignment.key]?[name]?.record }

    /// The folder with an assignment's reports.
    package func reportsPath(of assignment: Assignment) -> String {
        let isAtTop = stored[assignment.key]?.values.allSatisfy { !$0.file.contains("/") } ?? true
        return "\(path)/reports" + (isAtTop ? "" : "/\(assignment.key)")
    }

    /// - Throws: `Problem` if a record cannot be decoded.
    package func checkThatAllWereRead() throws {
        try Problem.check(unreadable.map { "\($0): grade that submission again, or delete the file." })
    }

    // MARK: - Writing

    /// Stores a record.
    /// - Parameter archiving: whether the record that it replaces goes to `history`.
    func keep(_ record: GradeRecord, archiving: Bool) throws {
        // Save the old grades before replacing a record, so that the changes can still be listed after an interruption.
        if !isSaved { try save() }
        let key = record.assignment.key
        let name = record.sheet.name
        if keysAtTop.isEmpty { keysAtTop = [key] }
        let old = stored[key]?[name]
        // No grade changes, but the archive may now tell students too much.
        if let old, old.record.sheet.hiddenTests != record.sheet.hiddenTests, state.contents["feedback.zip"] == key,
            state.stale?["feedback.zip"] != [key]
        {
            state.stale = (state.stale ?? [:]).merging(["feedback.zip": [key]]) { $1 }
            try save()
        }
        let file = old?.file ?? (keysAtTop == [key] ? "" : "\(key)/") + Self.fileName(name)
        let recordPath = "\(path)/records/\(file).json"
        // An existing file that was not loaded as a record is damaged, so archive it too.
        if archiving || old == nil, let data = FileManager.default.contents(atPath: recordPath) {
            try archive(data, as: "\(key)/\(Self.fileName(name))", suffix: ".json")
        }
        stored[key, default: [:]][name] = Stored(file: file, record: record)
        if record.isRemoved { try writeReport(of: record) }
        try Self.write(JSONSheet.encode(record), to: recordPath)
    }

    /// Writes the report of a stored submission, or deletes the report if the submission was removed.
    func writeReport(of record: GradeRecord) throws {
        guard let file = stored[record.assignment.key]?[record.sheet.name]?.file else { return }
        let format = record.isRemoved ? nil : record.format ?? .text
        if let format { try Self.write(format.render(record.sheet), to: "\(path)/reports/\(file)\(format.suffix)") }
        // A leftover report in another format may describe an older submission.
        for suffix in Self.reportSuffixes where suffix != format?.suffix { unlink("\(path)/reports/\(file)\(suffix)") }
    }

    /// Copies the report of an older record, whose format is not known.
    func copyReport(of record: GradeRecord, from other: GradesFolder) throws {
        let key = record.assignment.key
        let name = record.sheet.name
        guard let source = other.stored[key]?[name]?.file, let target = stored[key]?[name]?.file else { return }
        for suffix in Self.reportSuffixes {
            unlink("\(path)/reports/\(target)\(suffix)")
            guard let data = FileManager.default.contents(atPath: "\(other.path)/reports/\(source)\(suffix)")
            else { continue }
            try Self.write(data, to: "\(path)/reports/\(target)\(suffix)")
        }
    }

    func save() throws {
        for (key, facts) in facts { try Self.write(JSONSheet.encode(facts), to: factsPath(key)) }
        try Self.write(JSONSheet.encode(state), to: statePath)
        isSaved = true
    }

    /// Writes a generated table. If the previous one was edited by hand, archives it and reports the edits.
    func writeTable(_ text: String, as name: String) throws {
        let target = "\(path)/\(name).csv"
        let copy = "\(path)/history/\(name).last"
        let written = FileManager.default.contents(atPath: copy)
        if let found = FileManager.default.contents(atPath: target), found != written, found != Data(text.utf8) {
            let kept = try archive(found, as: name, suffix: ".csv")
            if let written {
                let known = Set(CSV.rows(in: written))
                notices += CSV.rows(in: contents(of: target) ?? found).filter { !known.contains($0) }.prefix(20).map {
                    Notice(.edited, "\(name).csv had the row \($0.joined(separator: ",").debugDescription)")
                }
                notices.add(
                    .edited,
                    "\(name).csv is written anew by each run, so your copy is now \(kept). To change a "
                        + "grade, use \(Adjustments.fileName).")
            } else {
                notices.add(.event, "the earlier \(name).csv is now \(kept)")
            }
        }
        for file in [target, copy] { try Self.write(Data(text.utf8), to: file) }
    }

    /// Moves a generated table that no longer applies into `history`. A file that `labs` never wrote stays.
    func retireTable(_ name: String) throws {
        guard let copy = ownFile("history/\(name).last") else { return }
        if let data = FileManager.default.contents(atPath: "\(path)/\(name).csv") {
            notices.add(
                .event, "\(name).csv no longer applies, and is now \(try archive(data, as: name, suffix: ".csv"))")
        }
        for file in ["\(path)/\(name).csv", copy] { unlink(file) }
    }

    /// - Returns: the path of the new file in `history`.
    @discardableResult
    func archive(_ data: Data, as name: String, suffix: String) throws -> String {
        var number = 1
        var target: String { "\(path)/history/\(name).\(number)\(suffix)" }
        // Find an unused number, but reuse an identical copy that an interrupted command left behind.
        while FileManager.default.fileExists(atPath: target), FileManager.default.contents(atPath: target) != data {
            number += 1
        }
        try Self.write(data, to: target)
        return target
    }

    private static let reportSuffixes: [String] = Set(SheetFormat.allCases.map(\.suffix)).sorted()

    /// A safe file name. A merged record can have any name, and escaping may have made it too long.
    private static func fileName(_ name: String) -> String {
        guard name.utf8.count > 230 || name.utf8.contains(UInt8(ascii: "/")) else { return name }
        return String(crc32(Data(name.utf8)), radix: 16)
    }

    /// Lets a test stop a command before any of its writes.
    nonisolated(unsafe) static var willWrite: () throws -> Void = {}

    static func write(_ data: Data, to path: String) throws {
        guard FileManager.default.contents(atPath: path) != data else { return }
        try willWrite()
        try Secrets.write(data, to: path)
    }

    /// Closes what earlier kits have left open to other users. The folder itself and the instructor's files stay as
    /// they are.
    package func closeFiles() {
        let tables: [String] = ["scores", "gradebook", "matching", "changes", LateHoursLedger.tableName].map {
            $0 + ".csv"
        }
        for name in ["records", "reports", "facts", "shards", "history", "seeds", "feedback.zip", "class.html"] + tables
        {
            Secrets.close("\(path)/\(name)")
        }
    }
}
