import Bookkeeping
import Foundation
import GradePolicy
import Grading

/// The folder of `labs checkoff --to`: a seed, the students' pages, and the assistants' pages with their records.
struct CheckoffFolder {
    private let options: CheckoffOptions
    private let seed: UInt64

    private var path: String { options.out }
    private var settings: String {
        ([options.profile.rawValue, "\(KitVersion.current)"] + options.allowed.sorted().map { "--allow \($0)" }).joined(
            separator: ", ")
    }

    /// Locks the folder, and gives it a seed if it has none.
    init(_ options: CheckoffOptions) throws {
        self.options = options
        var isFolder: ObjCBool = false
        if FileManager.default.fileExists(atPath: options.out, isDirectory: &isFolder), !isFolder.boolValue {
            throw Problem("\(options.out) is a file. Name a folder with --to.")
        }
        try FolderLock.acquire(options.out) { note($0) }
        for name in ["students", "assistants", "checkoff-seed"] { Secrets.close("\(options.out)/\(name)") }
        let file: String = "\(options.out)/checkoff-seed"
        if !FileManager.default.fileExists(atPath: file) {
            let files: [String] = ["students", "assistants"].flatMap {
                FileManager.default.subpaths(atPath: "\(options.out)/\($0)") ?? []
            }
            guard !files.contains(where: { $0.hasSuffix(".html") || $0.hasSuffix(".json") }) else {
                throw Problem(
                    "\(file) is missing, and this folder's pages and records were made with it. Restore it, or name "
                        + "another folder with --to.")
            }
            let text: String =
                "# With this seed and a submission, labs checkoff finds the answers. Keep it from students.\n"
                + "0x\(String(UInt64.random(in: 1 ... .max), radix: 16))\n"
            try Self.write(text, to: file)
        }
        let seeds: [UInt64] = try SeedList.read(file)
        guard seeds.count == 1 else { throw Problem("\(file) has \(seeds.count) seeds: keep only one.") }
        seed = seeds[0]
    }

    func dice(for student: String) -> CheckoffDice {
        CheckoffDice(parts: ["\(seed)", student, options.lab, "\(options.attempt)"])
    }

    // MARK: - Records

    private func stem(_ side: String, _ student: String, attempt: Int? = nil) -> String {
        "\(path)/\(side)/\(student)/\(options.lab)-\(attempt ?? options.attempt)"
    }

    private func pages(_ side: String, of student: String) -> [String] {
        ["", "-spare"].map { stem(side, student) + $0 + ".html" }
    }

    private func record(of student: String, attempt: Int? = nil) throws -> CheckoffRecord? {
        let file: String = stem("assistants", student, attempt: attempt) + ".json"
        guard FileManager.default.fileExists(atPath: file) else { return nil }
        guard let data = FileManager.default.contents(atPath: file),
            let record = try? JSONDecoder().decode(CheckoffRecord.self, from: data), record.version == 1
        else { throw Problem("\(file) is damaged, or from a newer kit. Delete it: its pages are kept.") }
        return record
    }

    /// Nil if the submission must be worked on, which includes making a lost page again.
    func finalRecord(of student: String, submission: String) throws -> CheckoffRecord? {
        guard var record = try record(of: student) else { return nil }
        guard !record.lines.isEmpty else {
            return record.submission == submission && record.settings == settings ? record : nil
        }
        let lost: String? = lostPages(of: student, record).first
        if record.submission != submission {
            record.problem =
                lost.map { "\($0) is lost, and only the earlier version of the submission can make it again." }
                ?? "its pages were made from another version of the submission, and are kept."
        } else if let lost {
            guard record.pages == nil else { return nil }
            record.problem = "\(lost) is lost, and its record is too old to show whether a new page is the same."
        }
        return record
    }

    private func lostPages(of student: String, _ record: CheckoffRecord) -> [String] {
        ["students", "assistants"].flatMap { pages($0, of: student).prefix(record.lines.count) }
            .filter { Self.page(at: $0) == nil }
    }

    /// Nil if the file is missing or empty.
    private static func page(at file: String) -> Data? {
        FileManager.default.contents(atPath: file).flatMap { $0.isEmpty ? nil : $0 }
    }

    /// The lines that the student's earlier attempts have changed.
    func usedLines(of student: String) throws -> Set<String> {
        let earlier: [CheckoffRecord] = try (1..<options.attempt).compactMap { try record(of: student, attempt: $0) }
        if earlier.isEmpty, options.attempt > 1 {
            note("note: \(path) has no record of an earlier attempt by \(student.capped), so no line is avoided.")
        }
        return Set(earlier.flatMap(\.lines))
    }

    /// Pages may have been handed out, so it stores nothing if that would change one of them.
    func store(_ result: ExerciseMaker.Result, of student: String, submission: String) throws -> CheckoffRecord {
        let file: String = stem("assistants", student) + ".json"
        let (questions, answers) = (pages("students", of: student), pages("assistants", of: student))
        var texts: [String: String] = [:]
        for (index, exercise) in result.exercises.enumerated() {
            let heading: CheckoffPage.Heading = CheckoffPage.Heading(
                student: student, lab: options.lab, attempt: options.attempt, isSpare: index > 0)
            texts[questions[index]] = CheckoffPage.forStudent(exercise, heading)
            texts[answers[index]] = CheckoffPage.forAssistant(exercise, heading)
        }
        if let record = try record(of: student), !record.lines.isEmpty {
            return try restore(record, of: student, from: texts, lack: result.lack)
        }
        var record: CheckoffRecord = CheckoffRecord(
            submission: submission, settings: result.isFinal ? settings : nil,
            lines: result.exercises.map(\.mistake.place), pages: texts.values.map(Self.digest).sorted(),
            lack: result.lack)
        for page in questions + answers {
            guard let old = Self.page(at: page), old != texts[page].map({ Data($0.utf8) }) else { continue }
            record.problem =
                "its pages are kept, but their record \(file) is lost. The record was not made again, because "
                + Self.cause(texts[page], result.lack)
            return record
        }
        for (page, text) in texts.sorted(by: { $0.key < $1.key }) { try Self.write(text, to: page) }
        let encoder: JSONEncoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        try Self.write(String(decoding: try encoder.encode(record), as: UTF8.self) + "\n", to: file)
        return record
    }

    /// Writes each lost page whose new text is the old one.
    /// - Parameter lack: why an exercise has no new text.
    private func restore(_ record: CheckoffRecord, of student: String, from texts: [String: String], lack: String?)
        throws -> CheckoffRecord
    {
        for page in lostPages(of: student, record) {
            guard let text = texts[page], record.pages?.contains(Self.digest(of: text)) == true else { continue }
            try Self.write(text, to: page)
        }
        var record: CheckoffRecord = record
        record.problem = lostPages(of: student, record).first.map {
            "\($0) is lost, and was not made again, because \(Self.cause(texts[$0], lack)) "
                + "The original settings were \(record.settings ?? "not recorded")."
        }
        return record
    }

    /// Why a page was not made again, as the end of a sentence.
    private static func cause(_ newText: String?, _ lack: String?) -> String {
        guard newText == nil, let lack else { return "this submission, kit and options give a different page." }
        return lack.hasSuffix(".") ? lack : lack + "."
    }

    private static func digest(of text: String) -> String {
        var fingerprint: Fingerprint = Fingerprint()
        fingerprint.add(Data(text.utf8))
        return fingerprint.description
    }

    /// Lists each submission that lacks an exercise or a spare, also if an earlier command found that.
    func summary(of records: [(name: String, record: CheckoffRecord)]) -> [String] {
        let ready: [String] = records.filter(\.record.isReady).map(\.name)
        var lines: [String] = records.filter { $0.record.lack != nil || !$0.record.isReady }.map {
            "\($0.name.capped): \($0.record.summary)"
        }
        if records.count == 1, let name = ready.first {
            lines.append("The exercise: \(pages("students", of: name)[0])")
            lines.append("Its answer:   \(pages("assistants", of: name)[0])")
        } else if records.count > 1 {
            lines.append(
                "\(ready.count) of \(records.count) submissions have an exercise in \(path)/students. The answers are "
                    + "in \(path)/assistants.")
        }
        return lines
    }

    private static func write(_ text: String, to file: String) throws { try Secrets.write(Data(text.utf8), to: file) }
}
