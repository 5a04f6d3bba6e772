import CourseFile
import Foundation
import GradePolicy

/// Reads every version of every file in the students' repository, because students who pull it get them all.
struct HistoryCheck {
    private struct Leak {
        let version: Git.Version
        let reason: String
        /// Whether listing the file under `release-also` in the course file permits the release.
        let canBeNamed: Bool

        var line: String { "\(version.path) in commit \(version.commit.prefix(7)): \(reason)" }
    }

    /// Parts of the kit that an earlier release may have included, and that are not secret.
    private static let harmless: [String] = [
        "Sources/*.swift", "Sources/*.md", "Sources/*.json", "Sources/*.svg", "Sources/Tools/Scripts/*",
        "Labs/Lab*.swift", "Tests/Lab*/[0-9]*.swift", "Labs/MIT*.swift", "Tests/MIT*/[0-9]*.swift", "README.md",
        Course.fileName, "Tests/Lab*/MIT/*.swift", "Labs/*/README.md",
    ]

    private static let generated: [String] = [
        AllowList.readme, AllowList.releaseMarker, Course.fileName, KitVersion.commitFile,
    ]

    let proof: ReleaseProof
    /// Notes on files that students can still read in the history, but that do not block the release.
    let notes: [String]

    init(_ history: [Git.Version], of release: ReleaseFolder, leaks check: LeakCheck, addsPuzzles: Bool = false) throws
    {
        let source = check.source
        let published = check.published
        var seen: Set<[String]> = []
        let versions = history.filter { !AllowList.isOfPuzzle($0.path) && seen.insert([$0.path, $0.blob]).inserted }
        func isKits(_ version: Git.Version) -> Bool { published.versions[version.path]?.contains(version.blob) == true }
        let contents = try release.git.contents(of: Set(versions.filter { !isKits($0) }.map(\.blob)))
        let leftOut = Set(source.leftOut)
        var leaks: [Leak] = []
        var notes: [String] = []
        let hasPuzzles: Bool = history.contains { AllowList.isOfPuzzle($0.path) }
        if hasPuzzles {
            notes.append("note: the history holds puzzles, so students can read the solutions that came with them.")
        }
        for version in versions {
            let path = version.path
            if AllowList.isSolution(path) || AllowList.isHiddenTest(path) {
                leaks.append(Leak(version: version, reason: "it is a solution or a hidden test", canBeNamed: false))
            } else if leftOut.contains(path), !Self.harmless.contains(where: { fnmatch($0, path, 0) == 0 }) {
                leaks.append(Leak(version: version, reason: "releases leave it out", canBeNamed: true))
            } else if !isKits(version) {
                let resemblance = try check.privateCode.resemblance(of: contents[version.blob] ?? Data(), at: path)
                if resemblance == nil, AllowList.isReadmeOfLab(path) { continue }
                guard let reason = LeakCheck.suspicion(of: path, resemblance: resemblance) else { continue }
                let leak = Leak(version: version, reason: reason, canBeNamed: true)
                if !check.isNamed(path, resembles: resemblance != nil) {
                    leaks.append(leak)
                } else if resemblance != nil, source.blobs[path] != version.blob {
                    notes.append("note: the history holds \(leak.line). The course file names this file.")
                }
            }
        }
        // Only note the instructor's withdrawn files, because only the instructor knows whether they are secret.
        let withdrawn = Set(versions.map(\.path)).subtracting(source.files + leaks.map(\.version.path) + Self.generated)
            .filter { published.versions[$0] == nil && !check.kept.contains(where: $0.hasPrefix) }
        self.notes =
            notes + withdrawn.sorted().map { "note: \($0) is withdrawn, but students can read it in the history." }
        let naming = check.naming(leaks.map(\.version.path), if: "If students may keep all of these files")
        proof = ReleaseProof(
            claim: "its history holds no solution, hidden test or changed skeleton that the course file does not name"
                + (hasPuzzles || addsPuzzles ? ", except for the solutions in the puzzles" : ""),
            problems: leaks.map(\.line),
            advice: Self.recovery(from: leaks, in: release) + (leaks.allSatisfy(\.canBeNamed) ? naming : []))
    }

    private static func recovery(from leaks: [Leak], in release: ReleaseFolder) -> [String] {
        guard let first = leaks.first?.version.commit else { return [] }
        let folder = "'\(release.path.replacing("'", with: #"'\''"#))'"
        let undo: String
        if (try? release.git.run("merge-base", "--is-ancestor", first, "HEAD")) == nil {
            undo = "delete the branch, tag or stash that holds it,"
        } else if let parent = try? release.git.run("rev-parse", "--short", "--verify", "\(first)^") {
            undo = "run git -C \(folder) reset --hard \(parent), which drops it and all later commits,"
        } else {
            undo = "delete \(folder)"
        }
        return [
            "A later commit does not take a file back: everyone who pulls gets the whole history.",
            "If \(first.prefix(7)) was never pushed, \(undo) and release again.",
            "If it was pushed, assume that students have these files, and replace any hidden test among them. Release",
            "into a new folder, push that to a new repository, and delete the old one and its forks. Students then",
            "clone the new one and copy their own work into it.",
        ]
    }
}
