import Foundation

/// Runs external programs.
package enum Shell {
    /// Runs a program, and waits for it. The program ends if this process does, even if this one is killed.
    /// - Parameters:
    ///   - isOnTerminal: whether the program writes to a pseudo-terminal. Its output is still returned as plain text.
    ///   - watch: gets the end of the output now and then, while the program runs.
    /// - Returns: its exit status and its output.
    /// - Throws: `Interruption.Notice` if it was interrupted, `CommandError` if there is no such program, or no room
    ///   for its output.
    package static func run(
        _ words: [String], in directory: String? = nil, environment: [String: String] = [:],
        isOnTerminal: Bool = false, watch: ((_ output: String) -> Void)? = nil
    ) throws -> (status: Int32, output: String) {
        if !words[0].contains("/") { try Programs.require([words[0]]) }
        // Capture the output in a file. Reading a pipe would block, and delay Ctrl-C and progress updates.
        let folder: TemporaryFolder = try TemporaryFolder()
        defer { folder.remove() }
        let file: URL = folder.url(of: "output")
        let terminal: PseudoTerminal? = isOnTerminal ? PseudoTerminal() : nil
        let output = try terminal?.device ?? folder.createFile("output")
        func text(of bytes: Data) -> String {
            terminal == nil ? String(decoding: bytes, as: UTF8.self) : PseudoTerminal.plainText(of: bytes)
        }
        let process: Subprocess = try Subprocess(
            .name(words[0]), arguments: Array(words.dropFirst()), environment: environment, workingDirectory: directory,
            output: .file(output), error: .file(output))
        let guardian: Subprocess? = guardian(of: process)
        defer {
            guardian?.kill()
            guardian?.wait()
        }
        var polls = 0
        try Interruption.wait(for: process) {
            polls += 1
            let drained: Data? = terminal?.drain()
            guard let watch, polls % 10 == 1, let printed = try? drained ?? Data(contentsOf: file) else { return }
            watch(text(of: printed.suffix(2000)))
        }
        // Output that was cut short could pass for the whole.
        guard (try? Data("probe".utf8).write(to: folder.url(of: "probe"))) != nil else {
            throw CommandError(
                "the disk of the temporary folder \(FileManager.default.temporaryDirectory.path) is full. Free some "
                    + "space, or set TMPDIR.", status: 2)
        }
        return (process.wait(), text(of: try terminal?.drain() ?? Data(contentsOf: file)))
    }

    /// Starts a shell that stops a program's process group once this process has ended, which closes the shell's input.
    private static func guardian(of process: Subprocess) -> Subprocess? {
        // SwiftPM ends its compilers only at SIGINT.
        let script: String = "read -r line; kill -s INT -- -$0 && sleep 0.5 && kill -s KILL -- -$0"
        return try? Subprocess(
            .path("/bin/sh"), arguments: ["-c", script, "\(process.processIdentifier)"], input: .pipe)
    }
}
