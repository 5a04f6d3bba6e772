import CommandCore
import CourseFile
import Foundation
import GradePolicy

/// Finds the kit for a command. It tries `--kit`, then the nearest kit that encloses the current folder, then the kit
/// that this program came with.
struct KitSearch {
    /// The value of `--kit`.
    let option: String?
    /// The submissions that the command reads. A kit that overlaps one may be a student's copy, whose manifest would
    /// run outside the sandbox.
    var submissions: [String] = []
    /// Whether the command can work with the installed kit alone.
    var needsNoSwift: Bool = false

    /// The path of this program.
    static let program: String = resolved(Bundle.main.executablePath ?? CommandLine.arguments[0])
    /// The folder above `bin`, if this program is installed.
    static let prefix: String? = isKit(ancestor(2, of: program) + "/share/quorum") ? ancestor(2, of: program) : nil
    /// The copy installed with this program, or the checkout in which it was built.
    static let own: String? = [prefix.map { "\($0)/share/quorum" } ?? ancestor(4, of: #filePath)]
        .first(where: isKit).map(resolved)

    static func isOwn(_ kit: String) -> Bool { kit == own }

    /// - Returns: the kit's top folder, as an absolute path.
    /// - Throws: `CommandError` if there is none.
    func kit() throws -> String {
        if let option {
            guard Self.isKit(option) else {
                throw CommandError(
                    "--kit \(option) is not a Quorum kit that this version of labs can use: name a folder that holds "
                        + "Package.swift and Sources/Tools/Launcher.", status: 2)
            }
            return Self.resolved(option)
        }
        let here = Self.resolved(".")
        let around: String? = (0...here.count { $0 == "/" }).map { Self.ancestor($0, of: here) }.first(
            where: Self.isKit)
        if let around, !Self.isOwn(around), let submission = submissions.first(where: { Self.overlaps($0, around) }) {
            throw CommandError(
                "the kit in \(around) overlaps \(submission), so it may be a student's copy. Name a kit that you trust "
                    + "with --kit DIR. If this one is yours, pass --kit \(around.shellQuoted).", status: 2)
        }
        // A student without Swift cannot build a release, and takes only its course file.
        if let around, Self.prefix != nil, let own = Self.own, needsNoSwift, !Subprocess.isInPath("swift"),
            FileManager.default.fileExists(atPath: "\(around)/.release")
        {
            return own
        }
        guard let kit = around ?? Self.own else {
            throw CommandError(
                "there is no Quorum kit here: change to a checkout, or name one with --kit DIR.", status: 2)
        }
        return kit
    }

    /// A kit in which commands can build. The installed copy is read-only for most users, so they get their own.
    /// - Throws: `CommandError` if that copy cannot be made.
    static func writable(_ kit: String) throws -> String {
        guard prefix != nil, isOwn(kit) else { return kit }
        let files = FileManager.default
        let checksum = try String(contentsOfFile: "\(kit)/.checksum", encoding: .utf8).prefix(16)
        let copy = "\(userCache)/quorum/\(checksum)"
        if isKit(copy) { return copy }
        // Several commands may start at once, and none may find half a copy.
        let partial = "\(copy).\(UUID().uuidString)"
        defer { try? files.removeItem(atPath: partial) }
        do {
            try files.createDirectory(atPath: "\(userCache)/quorum", withIntermediateDirectories: true)
            // `copyItem` fails on a folder that belongs to another user.
            guard try Shell.run(["cp", "-Rp", kit, partial]).status == 0,
                try Shell.run(["chmod", "-R", "u+w", partial]).status == 0, rename(partial, copy) == 0 || isKit(copy)
            else { throw CocoaError(.fileWriteUnknown) }
        } catch is CocoaError {
            throw CommandError(
                "the installed kit cannot be copied to \(copy): set XDG_CACHE_HOME to a folder that you can write to.",
                status: 2)
        }
        return copy
    }

    /// The course file of the release around the current folder, if there is one.
    static var courseOfRelease: String? {
        let here: String = resolved(".")
        return (0...here.count { $0 == "/" }).map { ancestor($0, of: here) }.first { folder in
            [".release", Course.fileName].allSatisfy { FileManager.default.fileExists(atPath: "\(folder)/\($0)") }
        }.map { "\($0)/\(Course.fileName)" }
    }

    /// Whether the current folder is a part of a submission or the repository around one, so that a student may have
    /// written its files.
    var isInSubmission: Bool {
        let here: String = Self.resolved(".")
        let isRepository: Bool = FileManager.default.fileExists(atPath: "Package.swift")
        return submissions.contains {
            Self.contains(Self.resolved($0), here) || Self.contains("\(here)/Labs", Self.resolved($0))
                || isRepository && Self.overlaps($0, here)
        }
    }

    private static func overlaps(_ submission: String, _ kit: String) -> Bool {
        // A class's entries may be links, and a student's repository may link to work that is outside it.
        let entries: [String] = (try? FileManager.default.contentsOfDirectory(atPath: submission)) ?? []
        let parent: String = URL(fileURLWithPath: submission).standardizedFileURL.deletingLastPathComponent().path
        return contains(kit, resolved(parent))
            || ([submission] + entries.map { "\(submission)/\($0)" }).map(resolved).contains {
                contains($0, kit) || contains(kit, $0)
            }
    }

    private static func contains(_ folder: String, _ path: String) -> Bool {
        path.split(separator: "/").starts(with: folder.split(separator: "/"))
    }

    private static func isKit(_ folder: String) -> Bool {
        func has(_ path: String) -> Bool { FileManager.default.fileExists(atPath: "\(folder)/\(path)") }
        return has("Package.swift") && has("Sources/Tools/Launcher")
    }

    private static func resolved(_ path: String) -> String { URL(fileURLWithPath: path).resolvingSymlinksInPath().path }

    private static func ancestor(_ generations: Int, of path: String) -> String {
        "/" + path.split(separator: "/").dropLast(generations).joined(separator: "/")
    }
}
