import Foundation
import Grading

/// The destination and format of a score sheet.
struct SheetFile: Sendable {
    let format: SheetFormat
    /// Nil to print the finished sheet to standard output.
    let path: String?

    /// Where Classroom 50 looks for the sheet as text; nil unless this is the file that its runner reads.
    private var bodyPath: String? {
        guard format == .classroom50, let url = path.map(URL.init(fileURLWithPath:)),
            url.lastPathComponent == "result.json"
        else { return nil }
        return url.deletingLastPathComponent().appendingPathComponent(ClassroomSheet.bodyName).path
    }

    /// Whether the autograder must find no file, so that it reports a failed grading.
    func omits(_ sheet: ScoreSheet) -> Bool { format.failsByOmission && !sheet.hasScore }

    /// Writes the sheet atomically.
    func write(_ sheet: ScoreSheet) throws {
        guard let path else { return }
        // An atomic write replaces the existing file, so that must not be a device or a link.
        try Self.check(path)
        let data: Data = try format.render(sheet)
        // An autograder may read its format as another user.
        if [.text, .json].contains(format) { return try Secrets.write(data, to: path) }
        do {
            if omits(sheet) { unlink(path) } else { try data.write(to: URL(fileURLWithPath: path), options: .atomic) }
        } catch {
            throw CommandError("--out \(path) can't be written: \(error.localizedDescription)", status: 2)
        }
        guard let bodyPath else { return }
        // The folder is the student's checkout, which may have a link of that name.
        unlink(bodyPath)
        do { try ClassroomSheet.body(of: sheet).write(to: URL(fileURLWithPath: bodyPath), options: .atomic) } catch {
            throw CommandError("\(bodyPath) can't be written: \(error.localizedDescription)", status: 2)
        }
    }

    func remove() {
        for file in [path, bodyPath].compactMap(\.self) { unlink(file) }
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
        guard path == nil || omits(sheet) else { return }
        let shown: SheetFormat = omits(sheet) ? .text : format
        print(String(decoding: try shown.render(sheet), as: UTF8.self), terminator: "")
        fflush(nil)
    }
}
