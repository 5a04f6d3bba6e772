import Foundation

/// The files of `Labs` as students were given them. A student's clone has them only in its history.
struct ReleasedSkeleton {
    /// By path.
    let files: [String: Data]

    /// - Throws: `CommandError` if the clone does not list the files, or its history lacks one.
    init(in git: Git) throws {
        let blobs: [String: String] = try Self.blobs(in: git)
        let contents: [String: Data] = try git.contents(of: Set(blobs.values))
        if let missing = blobs.isEmpty ? "Labs" : blobs.filter({ contents[$0.value] == nil }).keys.min() {
            throw CommandError(
                "nothing was installed, because every user could read your code: git does not have \(missing) as it "
                    + "was handed out. Run make install in a fresh clone of the course.")
        }
        files = blobs.compactMapValues { contents[$0] }
    }

    private static func blobs(in git: Git) throws -> [String: String] {
        for list in [AllowList.releaseMarker, PublishedFiles.list] {
            guard let text = try? String(contentsOfFile: "\(git.folder)/\(list)", encoding: .utf8) else { continue }
            let listed: [(String, String)] = text.split(whereSeparator: \.isNewline).compactMap(PublishedFiles.entry)
                .filter { AllowList.isSkeleton($0.0) }
            guard !listed.isEmpty else { continue }
            // A release does not list its pages, so they come from the commit that brought the list.
            let commit: String = try git.run("log", "-1", "--no-show-signature", "--format=%H", "--", list)
            let pages: [String: String] = try commit.isEmpty ? [:] : git.blobs(of: commit)
            return pages.filter { AllowList.isSkeleton($0.key) && $0.key.hasSuffix(".md") }.merging(listed) { $1 }
        }
        return [:]
    }
}
