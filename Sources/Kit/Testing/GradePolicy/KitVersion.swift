import Foundation
import KitSupport

/// Identifies the kit that made a record.
package struct KitVersion: Codable, Equatable, Sendable, CustomStringConvertible {
    /// Quorum's version. `make dist` reads this line.
    package static let number: String = "2.1.0"
    /// The file in which a release or an installed kit keeps the commit that it was made from.
    package static let commitFile: String = ".commit"

    package let version: String
    /// Nil if the kit is not in a git repository.
    package let commit: String?

    /// - Parameter kit: the kit's top folder.
    package init(ofKit kit: String) {
        let text = (try? String(contentsOfFile: "\(kit)/\(Self.commitFile)", encoding: .utf8)) ?? Self.head(of: kit)
        let hash = text.trimmingCharacters(in: .whitespacesAndNewlines)
        version = Self.number
        commit = hash.count >= 40 && hash.allSatisfy(\.isHexDigit) ? hash : nil
    }

    package var description: String { "Quorum \(version), commit \(commit?.prefix(12) ?? "unknown")" }

    private static func head(of kit: String) -> String {
        let arguments: [String] = ["-C", kit, "rev-parse", "--verify", "HEAD"]
        return (try? Subprocess(.name("git"), arguments: arguments, output: .pipe).collectOutput()) ?? ""
    }
}
