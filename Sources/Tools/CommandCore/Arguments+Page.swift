import Foundation

extension Arguments {
    /// Takes `--html FILE`.
    /// - Throws: `CommandError` if the page would replace another kind of file, as in `--html *.edn`.
    package mutating func page() throws -> String? {
        guard let path = try option("--html") else { return nil }
        var status = stat()
        // A stream such as /dev/stdout is continued, and not replaced.
        guard !path.hasPrefix("/dev/std"), !path.hasPrefix("/dev/fd/"), stat(path, &status) == 0,
            status.st_mode & S_IFMT == S_IFREG,
            !["html", "htm"].contains(URL(fileURLWithPath: path).pathExtension.lowercased()),
            let first = try? FileHandle(forReadingAtPath: path)?.read(upToCount: 1)?.first, first != UInt8(ascii: "<")
        else { return path }
        throw CommandError("--html \(path) would overwrite a file that is not a page. Name another file.", status: 2)
    }
}
