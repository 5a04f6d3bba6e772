import Foundation

/// The kit's own files, as its maintainers published them.
///
/// Git history does not distinguish an instructor's commits from the maintainers', so the kit lists the blob IDs of its
/// own files. Only maintainers edit the list, so upgrades merge without conflicts.
struct PublishedFiles {
    static let list: String = "Tests/Project/published.txt"

    /// The blob ID of each file in this version of the kit.
    let current: [String: String]
    /// The blob IDs of each file in this version, and in the earlier ones that the clone has.
    private(set) var versions: [String: Set<String>] = [:]

    /// - Throws: `CommandError` if the list is missing or damaged.
    init(in git: Git) throws {
        let data = FileManager.default.contents(atPath: "\(git.folder)/\(Self.list)") ?? Data()
        let lines = String(decoding: data, as: UTF8.self).split(whereSeparator: \.isNewline).filter { $0.first != "#" }
        let entries = lines.compactMap(Self.entry)
        guard !entries.isEmpty, entries.count == lines.count else {
            throw CommandError(
                "\(Self.list), the list of the kit's own files, is missing or damaged. Restore it from the version of "
                    + "Quorum that you last merged.", status: 2)
        }
        current = Dictionary(entries) { first, _ in first }
        let changes = try git.run("log", "--format=", "--patch", "--unified=0", "--no-color", "HEAD", "--", Self.list)
        let listed = changes.split(separator: "\n").filter { $0.first == "+" }.compactMap { Self.entry($0.dropFirst()) }
        for (path, blob) in entries + listed { versions[path, default: []].insert(blob) }
    }

    /// The path and the blob ID on a line of the list.
    static func entry(_ line: Substring) -> (String, String)? {
        let fields = line.split(separator: " ", maxSplits: 1)
        guard fields.count == 2, fields[0].utf8.count >= 40 else { return nil }
        return (String(fields[1]), String(fields[0]))
    }
}
