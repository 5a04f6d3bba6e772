import Foundation

/// A unique temporary path. The caller removes the file.
func temporaryPath() -> String {
    FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString).jsonl").path
}

/// Parses a results file, and throws if a line is not a JSON object.
func lines(of path: String) throws -> [[String: Any]] {
    let text = try String(contentsOfFile: path, encoding: .utf8)
    return try text.split(separator: "\n").map { line in
        let object = try JSONSerialization.jsonObject(with: Data(line.utf8))
        guard let object = object as? [String: Any] else { throw CocoaError(.fileReadCorruptFile) }
        return object
    }
}
