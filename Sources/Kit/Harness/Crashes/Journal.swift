import Foundation

/// The graded tests of one `swift test`, in a nameless file that outlives a crash. The first line holds the test
/// filter, and each further line one `Gradebook.Entry`.
struct Journal {
    /// Names the file's descriptor in a process that continues after a crash.
    static let variable: String = "LAB_JOURNAL"

    /// What the processes before this one have written; nil if this is the first.
    static let inherited: (descriptor: Int32, filter: [String], entries: [Gradebook.Entry])? = {
        guard let descriptor = ProcessInfo.processInfo.environment[variable].flatMap({ Int32($0) }) else { return nil }
        unsetenv(variable)
        lseek(descriptor, 0, SEEK_SET)
        let lines = ((try? FileHandle(fileDescriptor: descriptor).readToEnd()) ?? Data()).split(separator: 0x0a)
        guard let filter = try? JSONDecoder().decode([String].self, from: lines.first ?? Data()) else { return nil }
        return (descriptor, filter, lines.compactMap { try? JSONDecoder().decode(Gradebook.Entry.self, from: $0) })
    }()

    /// Nil if no process can continue after this one: under `labs grade`, and where the tests are no program.
    static let current: Journal? = {
        if let inherited { return Journal(descriptor: inherited.descriptor) }
        guard LabEnvironment.isLinux, LabEnvironment.current.order == nil, let file = tmpfile() else { return nil }
        let journal = Journal(descriptor: fileno(file))
        journal.append(SelectedTests.filter)
        for entry in Gradebook.current.withLock({ $0.entries }) { journal.append(entry) }
        return journal
    }()

    let descriptor: Int32

    static func line(_ value: some Encodable) -> String {
        String(decoding: (try? JSONEncoder().encode(value)) ?? Data(), as: UTF8.self) + "\n"
    }

    func append(_ value: some Encodable) {
        try? FileHandle(fileDescriptor: descriptor).write(contentsOf: Data(Self.line(value).utf8))
    }
}
