import CourseFile
import Foundation
import GradePolicy

/// Compares a release with the published kit, and decides which added or changed files must be listed under
/// `release-also`.
struct LeakCheck {
    /// A file in the release that was added to the published kit or changed.
    struct Difference {
        let path: String
        let isAdded: Bool
        /// How it resembles a solution or a hidden test.
        let resemblance: String?
    }

    let source: ReleaseSource
    let published: PublishedFiles
    let privateCode: PrivateCode
    /// The previously released folders of `Labs` that this release leaves unchanged.
    let kept: Set<String>
    private let differences: [Difference]
    /// The published kit's files that belong in the release but are missing from the course's copy.
    private let removed: [String]

    init(_ source: ReleaseSource, keeping kept: Set<String>) throws {
        let published = try PublishedFiles(in: source.git)
        let code = try PrivateCode(source, published: published)
        self.source = source
        self.published = published
        privateCode = code
        self.kept = kept
        func ships(_ file: String) -> Bool { !kept.contains(where: file.hasPrefix) }
        differences = try source.files.filter { ships($0) && source.blobs[$0] != published.current[$0] }.map { file in
            Difference(
                path: file, isAdded: published.current[file] == nil,
                resemblance: try code.resemblance(of: source.contents(of: file), at: file))
        }
        removed = Set(published.current.keys).subtracting(source.files)
            .filter { ships($0) && source.allowList.allows($0) }.sorted()
    }

    /// A line for each file that is added, changed or removed.
    var listing: [String] {
        let lines = differences.map { file in
            let state = source.uncommitted.contains(file.path) ? " (not committed)" : ""
            return "  \(file.isAdded ? "added  " : "changed")  \(file.path)\(state)"
                + (file.resemblance.map { ": \($0)" } ?? "")
        }
        let all = lines + removed.map { "  removed  \($0)" }
        return all.isEmpty ? [] : ["These files differ from the kit's own:"] + all
    }

    var proof: ReleaseProof {
        let own = differences.compactMap { file -> (path: String, reason: String)? in
            guard !isNamed(file.path, resembles: file.resemblance != nil) else { return nil }
            let reason =
                Self.suspicion(of: file.path, resemblance: file.resemblance)
                ?? (file.isAdded ? "it is not a file of the kit" : nil)
            return reason.map { (file.path, $0) }
        }
        let kits = privateCode.faultsOfKit.filter { !isNamed($0.key, resembles: true) }.sorted { $0.key < $1.key }
        let stopped = own + kits.map { (path: $0.key, reason: $0.value) }
        return ReleaseProof(
            claim:
                "the course file names every added file, every change to the skeleton and "
                + "every copy from the \(privateCode.count) private files",
            problems: stopped.map { "\($0.path): \($0.reason)" },
            advice: ["Restore or remove each file that students must not see."]
                + naming(stopped.map(\.path), if: "If students are meant to get all of these files"))
    }

    /// Why an added or changed file is suspicious; nil if it is not. A suspicious file must always be listed under
    /// `release-also`.
    static func suspicion(of path: String, resemblance: String?) -> String? {
        resemblance ?? (AllowList.isSkeleton(path) ? "it changes the skeleton" : nil)
    }

    /// Whether `release-also` lists the file. Listing its folder is not enough if it resembles private code, which may
    /// have been added later.
    func isNamed(_ path: String, resembles: Bool) -> Bool {
        resembles ? source.allowList.extraFiles.contains(path) : source.allowList.isExtra(path)
    }

    /// Advice that shows the `release-also` line needed to permit these files.
    func naming(_ paths: [String], if condition: String) -> [String] {
        let named = source.allowList.extraFiles
        let odd = paths.filter { $0.contains(where: ",#;\"".contains) }
        let new = Set(paths).subtracting(odd).sorted()
        let place = named.isEmpty ? "above [points]" : "in place of its release-also"
        // A file that is begun by hand would lack its format, and so be read as an old one.
        let start: String = Course.current.format == nil ? "run labs init and " : ""
        let line = [
            "\(condition), \(start)put this line into \(Course.fileName), \(place):",
            "    release-also = \((named + new).joined(separator: ", "))",
        ]
        return (new.isEmpty ? [] : line)
            + odd.map { "The course file cannot name \($0). Give it a name without , # ; and \"." }
    }
}
