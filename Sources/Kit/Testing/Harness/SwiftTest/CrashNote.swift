import Foundation

/// The graded tests of one `swift test`, in an unnamed file that survives a crash. The first line holds the test
/// filter, and each further line one `Gradebook.Entry`.
struct CrashNote {
    /// Names the file's descriptor in a process that continues after a crash.
    static let variable: String = "LAB_JOURNAL"

    /// The journal that earlier, crashed processes have written; nil in the first process.
    static let inherited: (descriptor: Int32, filter: [String], entries: [Gradebook.Entry])? = {
        guard let descriptor = ProcessInfo.processInfo.environment[variable].flatMap({ Int32($0) }) else { return nil }
        unsetenv(variable)
        lseek(descriptor, 0, SEEK_SET)
        let lines = ((try? FileHandle(fileDescriptor: descriptor).readToEnd()) ?? Data()).split(separator: 0x0a)
        guard let filter = try? JSONDecoder().decode([String].self, from: lines.first ?? Data()) else { return nil }
        return (descriptor, filter, lines.compactMap { try? JSONDecoder().decode(Gradebook.Entry.self, from: $0) })
    }()

    /// This process's journal. Nil under `labs grade` and in Xcode, where tests cannot resume after a crash.
    static let current: CrashNote? = {
        if let inherited { return CrashNote(descriptor: inherited.descriptor) }
        guard TestProcess.current.program != nil, !LabEnvironment.current.isGradingSubmission, let file = tmpfile()
        else {
            return nil
        }
        let note = CrashNote(descriptor: fileno(file))
        note.replace(with: Gradebook.current.withLock { $0.entries })
        return note
    }()

    let descriptor: Int32

    static func line(_ value: some Encodable) -> String {
        String(decoding: (try? JSONEncoder().encode(value)) ?? Data(), as: UTF8.self) + "\n"
    }

    func replace(with entries: [Gradebook.Entry]) {
        try? FileHandle(fileDescriptor: descriptor).truncate(atOffset: 0)
        append(SelectedTests.original)
        for entry in entries { append(entry) }
    }

    func append(_ value: some Encodable) {
        try? FileHandle(fileDescriptor: descriptor).write(contentsOf: Data(Self.line(value).utf8))
    }
}
