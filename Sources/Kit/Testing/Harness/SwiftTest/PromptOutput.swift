import Foundation

/// Prints text that must not wait in a buffer.
///
/// `swift test` forwards the tests' output, and holds it back until it has 4 kB if it writes to a pipe. The text then
/// bypasses it, preferably to its standard error. Wherever that is impossible, the text is printed as usual.
enum PromptOutput {
    static func write(_ text: String) {
        if (try? streamOfSwiftTest?.write(contentsOf: Data(text.utf8))) == nil { print(text, terminator: "") }
        fflush(nil)
    }

    /// Nil unless the parent process is a `swift test` that writes to a pipe.
    private static var streamOfSwiftTest: FileHandle? {
        guard let parent = ParentProcess.folder, ParentProcess.isSwiftTest,
            isPipe("\(parent)/fd/1")
        else { return nil }
        // A regular file is ruled out, because the parent would overwrite the text.
        for path in ["\(parent)/fd/2", "\(parent)/fd/1"] {
            let descriptor: Int32 = open(path, O_WRONLY | O_NOCTTY | O_NONBLOCK)
            guard descriptor >= 0 else { continue }
            let stream: FileHandle = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
            if isPipe(path) || isatty(descriptor) == 1 { return stream }
        }
        return nil
    }

    private static func isPipe(_ path: String) -> Bool {
        var status: stat = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFIFO
    }
}
