import Harness
import MITKit

/// The files that all machines of a run share.
final class SimulatedFiles {
    /// A file's contents. As with an inode, a write in progress continues on the same file after a rename.
    final class File {
        var bytes: [UInt8]
        /// The number of writes that have begun and not ended.
        var writers: Int = 0
        /// The changes to this file and to the files that it replaced, for reports.
        var history: [(time: VirtualTime, event: String)] = []
        /// The name that it had before its last rename.
        var formerName: String?

        init(_ bytes: [UInt8] = []) { self.bytes = bytes }
    }

    var named: [String: File]
    /// The file that each machine has last read or missed, unless it has changed a file since.
    var lastNeeded: [Int: String] = [:]
    /// Called after every change, with the machine that made it.
    var didChange: (_ machine: Int) -> Void = { _ in }

    init(_ inputs: [(name: String, text: String)]) {
        named = Dictionary(uniqueKeysWithValues: inputs.map { ($0.name, File(Array($0.text.utf8))) })
    }

    /// The names under which a file appears in the run's record.
    func names(of name: String?) -> [String?] { [name, name.flatMap { named[$0]?.formerName }] }
}

/// The file operations of one machine, from its start until it crashes.
final class FileAccess: SharedFileOperations, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let files: SimulatedFiles
    private let platform: SimulatedPlatform
    private let faults: WorkerFaults
    private var delays: ChoiceStream

    init(to files: SimulatedFiles, from platform: SimulatedPlatform, faults: WorkerFaults) {
        self.files = files
        self.platform = platform
        self.faults = faults
        delays = platform.world.stream(for: "files of \(platform.name)")
    }

    func read(_ name: String) async throws -> [UInt8] {
        try await wait("before it reads '\(name)'")
        let file: SimulatedFiles.File = try existingFile(name)
        if file.writers > 0 { hint("read a file during a write. Does a file get its name only when complete?") }
        platform.log("reads \(counted(file.bytes.count, "byte")) from '\(name)'")
        return file.bytes
    }

    func write(_ bytes: [UInt8], to name: String, truncating: Bool) async throws {
        try await wait("before it opens '\(name)'")
        let verb: String = files.named[name] == nil ? "creates" : truncating ? "empties" : "opens"
        let file: SimulatedFiles.File = files.named[name] ?? SimulatedFiles.File()
        files.named[name] = file
        if file.writers > 0 { hint("opened a file during another write. Do workers share a file name?") }
        file.writers += 1
        defer { file.writers -= 1 }
        if truncating { file.bytes = [] }
        didChange(file, "\(verb) '\(name)'")
        let middle: Int = bytes.count / 2
        for (piece, half) in [(bytes[..<middle], "first"), (bytes[middle...], "second")] where !piece.isEmpty {
            try await wait("in the middle of writing '\(name)'")
            file.bytes += piece
            didChange(file, "writes the \(half) half of \(counted(bytes.count, "byte")) to '\(name)'")
        }
    }

    func rename(_ name: String, to newName: String) async throws {
        try await wait("before it renames '\(name)'")
        let file: SimulatedFiles.File = try existingFile(name)
        files.named[name] = nil
        file.formerName = name
        if let replaced = files.named.updateValue(file, forKey: newName) { file.history += replaced.history }
        didChange(file, "renames '\(name)' to '\(newName)'")
        try await wait("after it has renamed '\(name)'")
    }

    func remove(_ name: String) async throws {
        try await wait("before it removes '\(name)'")
        if let file = files.named.removeValue(forKey: name) { didChange(file, "removes '\(name)'") }
    }

    func list() async throws -> [String] {
        try await wait("before it lists the files")
        platform.log("lists \(counted(files.named.count, "file"))")
        return files.named.keys.sorted()
    }

    /// Lets time pass before the next effect of an operation. A fault can happen here.
    /// - Throws: `CancellationError` if the machine has crashed, so that the effect does not happen.
    private func wait(_ moment: @autoclosure () -> String) async throws {
        faults.fileOperationWillProceed(on: platform.machine, moment())
        try await platform.work(for: delays.duration(in: .microseconds(500) ... .milliseconds(2)))
    }

    private func existingFile(_ name: String) throws -> SimulatedFiles.File {
        files.lastNeeded[platform.machine.number] = name
        if let file = files.named[name] { return file }
        platform.log("finds no file '\(name)'")
        hint("needed a file that did not exist. Had its task completed? Was it renamed or removed?")
        throw SharedFileSystem.MissingFile(name: name)
    }

    private func hint(_ event: String) { platform.world.hint("a machine \(event)") }

    private func didChange(_ file: SimulatedFiles.File, _ event: String) {
        platform.log(event)
        files.lastNeeded[platform.machine.number] = nil
        file.history.append((platform.world.now, "\(platform.name) \(event)"))
        files.didChange(platform.machine.number)
    }
}

extension SimulatedPlatform {
    /// Sleeps, and also throws if the machine crashes between the end of the sleep and the task's next step.
    func work(for duration: Duration?) async throws {
        if let duration { try await pause(for: duration) }
        guard machine.isRunning else { throw CancellationError() }
    }
}
