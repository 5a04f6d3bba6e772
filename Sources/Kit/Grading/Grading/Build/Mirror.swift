import CourseFile
import Foundation
import GradePolicy

/// Makes one folder a copy of another. Unchanged files keep their dates, so that SwiftPM does not compile them again.
enum Mirror {
    /// - Parameters:
    ///   - source: the folder to copy.
    ///   - target: the copy.
    ///   - isWanted: whether to copy a file or a folder, given its path relative to `source`.
    /// - Returns: whether anything differed.
    @discardableResult
    static func update(_ target: String, from source: String, where isWanted: (String) -> Bool = { _ in true }) throws
        -> Bool
    {
        try update(target, source, "", isWanted)
    }

    private static func update(_ target: String, _ source: String, _ prefix: String, _ isWanted: (String) -> Bool)
        throws
        -> Bool
    {
        let files = FileManager.default
        func isFolder(_ path: String) -> Bool {
            var isFolder: ObjCBool = false
            return files.fileExists(atPath: path, isDirectory: &isFolder) && isFolder.boolValue
        }
        try files.createDirectory(atPath: target, withIntermediateDirectories: true)
        let names = try files.contentsOfDirectory(atPath: source).filter { isWanted(prefix + $0) }.sorted()
        var differs = false
        for name in try files.contentsOfDirectory(atPath: target) where !names.contains(name) {
            try files.removeItem(atPath: "\(target)/\(name)")
            differs = true
        }
        for name in names {
            let old = "\(target)/\(name)"
            let new = "\(source)/\(name)"
            if isFolder(new) {
                if !isFolder(old) { try? files.removeItem(atPath: old) }
                if try update(old, new, "\(prefix)\(name)/", isWanted) { differs = true }
            } else if !files.contentsEqual(atPath: new, andPath: old) {
                try? files.removeItem(atPath: old)
                try copyFile(new, to: old)
                differs = true
            }
        }
        return differs
    }

    /// Dates the copy to a whole second. Pushing a Docker image drops fractions, so the file would look changed.
    private static func copyFile(_ source: String, to target: String) throws {
        try FileManager.default.copyItem(atPath: source, toPath: target)
        let now: timeval = timeval(tv_sec: time(nil), tv_usec: 0)
        lutimes(target, [now, now])
    }

    /// Deletes a file or folder of the previous submission, if it exists.
    /// - Throws: `Problem` if it may still be there.
    static func removeLeftover(_ path: String) throws {
        try? FileManager.default.removeItem(atPath: path)
        var status: stat = stat()
        if lstat(path, &status) != 0, errno == ENOENT { return }
        throw Problem(
            "\(path) cannot be deleted, so the previous submission's code could end up in this one. Check "
                + "its permissions, delete it, and repeat the command.")
    }

    /// Makes a folder hold just these files.
    /// - Parameter contents: each file's data, by its relative path.
    static func write(_ contents: [String: Data], to target: String) throws {
        let files = FileManager.default
        try removeLeftover(target)
        for (path, data) in contents {
            let url = URL(fileURLWithPath: "\(target)/\(path)")
            try files.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
            try data.write(to: url)
        }
    }
}

extension Mirror {
    /// Copies what grading needs of a kit: all but the solutions and the project's own tests.
    /// - Parameters:
    ///   - hidden: folders of hidden tests, besides the kit's own.
    ///   - staging: a folder in which to gather them.
    /// - Returns: whether the copy changed.
    static func copy(kit: String, labs: [String], hidden: [String], to package: String, staging: String) throws -> Bool
    {
        func folder(_ name: String, _ isWanted: (String) -> Bool = { _ in true }) throws -> Bool {
            try update("\(package)/\(name)", from: "\(kit)/\(name)", where: isWanted)
        }
        var differs = try folder("Labs") { $0 != "puzzles.json" }
        // A submission must not be able to read a solution while it is built.
        let secrets = ["Reference", "ReferenceInPython", "MUTANTS.md"]
        let isOpen = { (path: String) in
            path != "Puzzles" && !secrets.contains(String(path.drop { $0 != "/" }.dropFirst()))
        }
        if try folder("Sources", isOpen) { differs = true }
        for lab in labs {
            let isGrader = { (path: String) in path.contains("/") || path.first?.isNumber == true || path == "MIT" }
            // A release may omit the tests of a lab that it includes only as a dependency.
            if FileManager.default.fileExists(atPath: "\(kit)/Tests/\(lab)") {
                if try folder("Tests/\(lab)", isGrader) { differs = true }
            } else if (try? FileManager.default.removeItem(atPath: "\(package)/Tests/\(lab)")) != nil {
                differs = true
            }
        }
        try? FileManager.default.removeItem(atPath: staging)
        try Secrets.createFolder(staging)
        defer { try? FileManager.default.removeItem(atPath: staging) }
        let folders: [(path: String, target: String)] = TestCatalogue(kit: kit, hidden: hidden).hiddenFolders
        let own: String = "\(kit)/Tests/Hidden"
        try update(staging, from: own) { name in !folders.contains { $0.path == "\(own)/\(name)" } }
        for (path, target) in folders { try update("\(staging)/\(target)", from: path) }
        if try update("\(package)/Tests/Hidden", from: staging) { differs = true }
        let manifest = "\(package)/Package.swift"
        if !FileManager.default.contentsEqual(atPath: "\(kit)/Package.swift", andPath: manifest) {
            try? FileManager.default.removeItem(atPath: manifest)
            try copyFile("\(kit)/Package.swift", to: manifest)
            differs = true
        }
        return differs
    }
}
