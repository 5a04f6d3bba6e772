import Foundation
import Grading

/// The destination and format of a score sheet.
struct SheetFile: Sendable {
    let format: SheetFormat
    /// Nil to print the finished sheet to standard output.
    let path: String?

    /// Writes the sheet atomically.
    func write(_ sheet: ScoreSheet) throws {
        guard let path else { return }
        // An atomic write replaces the existing file, so that must not be a device or a link.
        try Self.check(path)
        do { try format.render(sheet).write(to: URL(fileURLWithPath: path), options: .atomic) } catch {
            throw CommandError("--out \(path) can't be written: \(error.localizedDescription)", status: 2)
        }
    }

    /// - Throws: `CommandError` if the path exists and is not a regular file.
    static func check(_ path: String) throws {
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT != S_IFREG else { return }
        throw CommandError(
            "--out \(path) is not a regular file, and would be replaced: name a file, or omit --out.",
            status: 2)
    }

    /// Prints the sheet, unless it is written to a file.
    func show(_ sheet: ScoreSheet) throws {
        guard path == nil else { return }
        FileHandle.standardOutput.write(try format.render(sheet))
    }
}
