import CourseFile
import Foundation
import GradePolicy

/// Each version of the puzzles and their code that students were given. `labs release` keeps them for `labs grade`.
package enum PuzzleEditions {
    /// The folder of the editions, next to the course file.
    package static var folder: String {
        let named: String? = ProcessInfo.processInfo.environment[Course.variable]
        guard let named, !["", "none"].contains(named) else { return Kit.path("ReleasedPuzzles") }
        return URL(fileURLWithPath: named).deletingLastPathComponent().path + "/ReleasedPuzzles"
    }

    /// The folder of each edition, newest first. Its files have the paths that they had in the release.
    package static func all(in folder: String = folder) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).filter { !$0.hasPrefix(".") }
            .sorted(by: >).map { "\(folder)/\($0)" }
    }
}
