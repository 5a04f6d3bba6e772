import CourseFile
import Foundation
import GradePolicy
import Grading

/// Before format 2, the instructor's files could also be in Windows-1252, or in UTF-16 without a byte order mark. The
/// files stay as they are. Their text is stored under the digest of their bytes, so it applies until they are edited.
extension GradesFolder {
    /// The contents of one of the instructor's files, in an encoding that `UserText` reads if it was migrated.
    package func contents(of file: String) -> Data? {
        guard let data = FileManager.default.contents(atPath: file) else { return nil }
        return state.convertedTexts?[Self.digest(of: data)].map { Data($0.utf8) } ?? data
    }

    func convertTexts() {
        let copies: [String] = (try? FileManager.default.contentsOfDirectory(atPath: "\(path)/history/copies")) ?? []
        let own: [String] =
            [MatchingFile.name, Adjustments.fileName, "seeds", "changes.csv", "scores.csv", "gradebook.csv"]
            + copies.map(Self.copy(ofOwn:))
        let named: [StoredPath] = facts.values.flatMap {
            [$0.matching, $0.adjustments].compactMap(\.self) + $0.paths["--seeds-file", default: []]
        }
        var texts: [String: String] = [:]
        for file in own.map({ "\(path)/\($0)" }) + named.compactMap({ try? $0.resolved(from: path) }) {
            guard let data = FileManager.default.contents(atPath: file) else { continue }
            texts[Self.digest(of: data)] = UserText.migrated(data)
        }
        state.convertedTexts = texts.isEmpty ? nil : texts
    }

    private static func digest(of data: Data) -> String {
        var fingerprint = Fingerprint()
        fingerprint.add(data)
        return fingerprint.description
    }
}
