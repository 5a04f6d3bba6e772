import CourseFile
import Foundation

/// Reads what intake must know of a `go.mod`.
enum GoModule {
    private static let fileName: String = "go.mod"

    /// The module around a file, with the modules that it replaces with folders; nil if there is no `go.mod`.
    static func place(around file: Listing.File, in listing: Listing) -> ProgramPlace? {
        let modules: [Listing.File] = listing.files.filter { $0.name == fileName }
        let outer: [Listing.File] = modules.filter { file.path.starts(with: $0.path.dropLast()) }
        guard let own = outer.max(by: { $0.path.count < $1.path.count }) else { return nil }
        let folders: Set<[String]> = Set(modules.map { Array($0.path.dropLast()) })
        var place = ProgramPlace(folder: own.path.dropLast())
        let hasVendor: Bool = listing.files.contains { $0.path.starts(with: place.folder + ["vendor"]) }
        for target in replacements(in: listing.text(of: own) ?? "") {
            if let folder = follow(target, from: place.folder), folders.contains(folder) {
                place.dependencies.append(folder)
            } else if !hasVendor {
                place.notes.append(
                    "go.mod replaces a module with \(target.debugDescription), which is not in the submission. If the "
                        + "code imports that module, run go mod vendor.")
            }
        }
        return place
    }

    /// The newest release that a program's modules ask for, such as 22 for Go 1.22.
    static func release(askedBy files: [String: Data]) -> Int? {
        files.filter { $0.key.split(separator: "/").last == fileName[...] }.values.compactMap { contents in
            String(decoding: contents, as: UTF8.self).firstMatch(of: /^\s*go\s+1\.(\d{1,4})/.anchorsMatchLineEndings())
                .flatMap { Int($0.1) }
        }.max()
    }

    /// The place of a module on the disk, with absolute paths; nil if the folder has no `go.mod`.
    static func place(onDisk folder: String) -> ProgramPlace? {
        func path(ofModule folder: [String]) -> String { "/" + (folder + [fileName]).joined(separator: "/") }
        let own: [String] = Toolchain.resolved(folder).split(separator: "/").map(String.init)
        guard let contents = FileManager.default.contents(atPath: path(ofModule: own)) else { return nil }
        let targets: [[String]] = replacements(in: String(decoding: contents, as: UTF8.self)).compactMap {
            follow($0, from: own)
        }
        return ProgramPlace(
            folder: own, dependencies: targets.filter { FileManager.default.fileExists(atPath: path(ofModule: $0)) })
    }

    /// The folders on the right of `=>`. Anything else there is a module that would have to be downloaded.
    private static func replacements(in text: String) -> [String] {
        let targets: [String] = text.split(whereSeparator: \.isNewline).compactMap { line in
            let sides: [String] = line.components(separatedBy: "//")[0].components(separatedBy: "=>")
            guard sides.count == 2 else { return nil }
            return sides[1].trimmingCharacters(in: CharacterSet(charactersIn: "\" \t"))
        }
        return Array(targets.filter { $0.hasPrefix(".") || $0.hasPrefix("/") }.prefix(100))
    }

    /// Nil for a path that is absolute, or that leads above the top folder.
    private static func follow(_ target: String, from folder: [String]) -> [String]? {
        guard !target.hasPrefix("/") else { return nil }
        var path: [String] = folder
        for name in target.split(separator: "/") where name != "." {
            if name != ".." { path.append(String(name)) } else if path.popLast() == nil { return nil }
        }
        return path
    }
}

extension Upload {
    /// A student's own folder, and the folders outside it that its `go.mod` names. Only `labs pack` may follow those:
    /// in grading, they could lead to another student's work.
    package static func packing(_ folder: String) -> [Upload] {
        guard let place = GoModule.place(onDisk: folder),
            place.dependencies.contains(where: { !$0.starts(with: place.folder) })
        else { return [Upload(name: "", path: Array(folder.utf8))] }
        let all: Set<[String]> = Set([place.folder] + place.dependencies)
        let outermost: [[String]] = all.filter { path in !all.contains { $0 != path && path.starts(with: $0) } }
        return outermost.sorted { $0.lexicographicallyPrecedes($1) }.map { path in
            Upload(
                name: path.dropFirst(place.root.count).joined(separator: "/"),
                path: Array(("/" + path.joined(separator: "/")).utf8))
        }
    }
}
