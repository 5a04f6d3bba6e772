import Foundation
import Linearizability
import Serializability

/// `labs check`: whether the histories in files are linearizable, or satisfy an isolation level.
/// - Returns: the status to exit with: 0 if all are, 1 if one is not, 2 if a file can't be understood, 4 if one is
///   undecided; 2 takes precedence over 1, and 1 over 4.
package func check(_ arguments: inout Arguments) throws -> Int32 {
    let options = try CheckOptions(&arguments)
    let results = options.files.map { file in
        let result = CheckedFile(file, options)
        result.print(options.format)
        return result
    }
    return [2, 1, 4].first { status in results.contains { $0.status == status } } ?? 0
}

/// Checks one file only to write its HTML page, and prints nothing.
package func checkSilently(_ file: String, _ arguments: inout Arguments) throws {
    _ = CheckedFile(file, try CheckOptions(&arguments))
}

/// How `labs check` was called.
struct CheckOptions {
    enum Format: String, CaseIterable { case text, json }

    let files: [String]
    let reading: ReadingOptions
    /// If set, the files hold transactions, which are checked against this level.
    let isolation: IsolationLevel?
    let format: Format
    let budget: Int
    /// For each file, where its page is written.
    let pages: [String: URL]

    init(_ arguments: inout Arguments) throws {
        var rest: Arguments = arguments
        // Elle's name for the same level.
        if try rest.option("--isolation") == "strong-serializable" {
            isolation = .strictSerializable
            arguments = rest
        } else {
            isolation = try arguments.choice("--isolation")
        }
        for name in ["--model", "--keys", "--initial", "--nil-reads"] where isolation != nil {
            guard try arguments.option(name) != nil else { continue }
            throw CommandError("\(name) does not apply to transactions; leave out \(name) or --isolation.", status: 2)
        }
        reading = try Self.reading(&arguments)
        format = try arguments.choice("--format") ?? .text
        let budgetText = try arguments.option("--budget") ?? "10000000"
        guard let budget = Int(budgetText), budget > 0 else {
            throw CommandError(
                "--budget \(budgetText) is not a number of steps; write a positive integer.", status: 2)
        }
        self.budget = budget
        let html = try arguments.page()
        files = try arguments.rest()
        guard !files.isEmpty else { throw CommandError("a file to check is missing. Run labs help check.", status: 2) }
        pages = try html.map { [files] in try Self.pages(at: $0, for: files) } ?? [:]
    }

    private static func reading(_ arguments: inout Arguments) throws -> ReadingOptions {
        var reading = ReadingOptions()
        reading.model = try arguments.choice("--model")
        reading.keys = try arguments.choice("--keys")
        reading.nilReads = try arguments.choice("--nil-reads") ?? .value
        guard let initial = try arguments.option("--initial") else { return reading }
        do {
            try reading.setInitialValue(initial)
        } catch {
            throw CommandError("--initial takes one EDN value, such as 0: \(error.reason)", status: 2)
        }
        return reading
    }

    /// The path of each file's page: `out` for a single file, or `out/FILE.html` if `out` is a folder or there are
    /// several files.
    private static func pages(at out: String, for files: [String]) throws -> [String: URL] {
        let root = URL(fileURLWithPath: out)
        let isFolder = files.count > 1 || out.hasSuffix("/") || root.isDirectory
        var pages: [String: URL] = [:]
        for file in Set(files).sorted() {
            let name = URL(fileURLWithPath: file).lastPathComponent + ".html"
            let page = isFolder ? root.appendingPathComponent(name) : root
            if let other = pages.filter({ $0.value == page }).keys.min() {
                throw CommandError(
                    "\(other) and \(file) would have the same page \(page.path). Check them separately.", status: 2)
            }
            if files.contains(where: { URL(fileURLWithPath: $0).standardizedFileURL == page.standardizedFileURL }) {
                throw CommandError("--html \(out) would overwrite a history; name another file.", status: 2)
            }
            pages[file] = page
        }
        do {
            let folder = isFolder ? root : root.deletingLastPathComponent()
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        } catch {
            throw CommandError("--html \(out) is not a folder and cannot be created. Name another folder.", status: 2)
        }
        return pages
    }
}

extension URL {
    fileprivate var isDirectory: Bool {
        var isDirectory: ObjCBool = false
        return FileManager.default.fileExists(atPath: path, isDirectory: &isDirectory) && isDirectory.boolValue
    }
}
