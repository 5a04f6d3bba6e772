import Foundation

/// Writes a value to the file that `--json FILE` names, if it was given.
/// - Throws: `CommandError` if the file can't be written.
package func writeJSON(_ value: some Encodable, to path: String?) throws {
    guard let path else { return }
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    let data: Data = try encoder.encode(value)
    do { try data.save(to: path) } catch { throw CommandError("--json \(error)") }
}
