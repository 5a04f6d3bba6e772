import Foundation
import Grading

/// Where a sheet goes.
struct SheetFile: Sendable {
    let format: SheetFormat
    /// Nil for standard output, when all is known.
    let path: String?

    /// Writes the sheet, so that there is never half of one.
    func write(_ sheet: ScoreSheet) throws {
        guard let path else { return }
        // Writing it as a whole puts a new file in the place of the old one, which may not be a device or a link.
        try Self.check(path)
        do { try format.render(sheet).write(to: URL(fileURLWithPath: path), options: .atomic) } catch {
            throw CommandError("--out \(path) can't be written: \(error.localizedDescription)", status: 2)
        }
    }

    /// - Throws: `CommandError` if something is there that is no ordinary file.
    static func check(_ path: String) throws {
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT != S_IFREG else { return }
        throw CommandError(
            "--out \(path) is not a regular file, and would be replaced: name a file, or omit --out.",
            status: 2)
    }

    /// Shows the sheet to whoever has no file of it.
    func show(_ sheet: ScoreSheet) throws {
        guard path == nil else { return }
        FileHandle.standardOutput.write(try format.render(sheet))
    }
}
