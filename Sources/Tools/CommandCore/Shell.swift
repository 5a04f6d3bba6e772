import Foundation

/// Runs external programs.
package enum Shell {
    /// Runs a program, and waits for it.
    /// - Parameters:
    ///   - isOnTerminal: whether the program writes to a pseudo-terminal. Its output is still returned as plain text.
    ///   - watch: gets the end of the output now and then, while the program runs.
    /// - Returns: its exit status and its output.
    /// - Throws: `Interruption.Notice` if it was interrupted, `CommandError` if there is no such program.
    package static func run(
        _ words: [String], in directory: String = ".", environment: [String: String] = [:],
        isOnTerminal: Bool = false, watch: ((_ output: String) -> Void)? = nil
    ) throws -> (status: Int32, output: String) {
        if !words[0].contains("/") { try Programs.require([words[0]]) }
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments = words
        process.currentDirectoryURL = URL(fileURLWithPath: directory)
        process.environment = ProcessInfo.processInfo.environment.merging(environment) { $1 }
        // Capture the output in a file. Reading a pipe would block, and delay Ctrl-C and progress updates.
        let file = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString).txt")
        _ = FileManager.default.createFile(atPath: file.path, contents: nil)
        defer { try? FileManager.default.removeItem(at: file) }
        let terminal: PseudoTerminal? = isOnTerminal ? PseudoTerminal() : nil
        let output = try terminal?.device ?? FileHandle(forWritingTo: file)
        func text(of bytes: Data) -> String {
            terminal == nil ? String(decoding: bytes, as: UTF8.self) : PseudoTerminal.plainText(of: bytes)
        }
        process.standardOutput = output
        process.standardError = output
        try process.runExclusively()
        var polls = 0
        try Interruption.wait(for: process) {
            polls += 1
            let drained: Data? = terminal?.drain()
            guard let watch, polls % 10 == 1, let printed = try? drained ?? Data(contentsOf: file) else { return }
            watch(text(of: printed.suffix(2000)))
        }
        return (process.terminationStatus, text(of: try terminal?.drain() ?? Data(contentsOf: file)))
    }
}
