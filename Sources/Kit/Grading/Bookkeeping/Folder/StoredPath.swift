import Foundation
import KitSupport

/// The path of an instructor's file. It stays valid when the grades folder moves, with or without the file.
struct StoredPath: Codable, Equatable {
    let absolute: String
    /// Relative to the grades folder.
    private let relative: String

    init(_ path: String, from folder: String) {
        let file = Self.standardized(path)
        let base = Self.standardized(folder).split(separator: "/")
        let names = file.split(separator: "/")
        let common = zip(names, base).prefix { $0 == $1 }.count
        absolute = file
        relative = (base.dropFirst(common).map { _ in ".." } + names.dropFirst(common)).joined(separator: "/")
    }

    /// Where the file is now, or where it should be if it is missing.
    /// - Throws: `Problem` if the two paths lead to files with different contents.
    func resolved(from folder: String) throws -> String {
        let moved = Self.standardized("\(Self.standardized(folder))/\(relative)")
        let manager = FileManager.default
        guard moved != absolute, relative.hasPrefix("../"), manager.fileExists(atPath: absolute) else { return moved }
        guard manager.fileExists(atPath: moved), !manager.contentsEqual(atPath: moved, andPath: absolute) else {
            return absolute
        }
        throw Problem(
            "\(folder) has moved, and its file may now be \(moved) or \(absolute). Pass the right one with "
                + "its option.")
    }

    private static func standardized(_ path: String) -> String {
        let full = path.hasPrefix("/") ? path : "\(FileManager.default.currentDirectoryPath)/\(path)"
        var names: [Substring] = []
        for name in full.split(separator: "/") where name != "." {
            if name == ".." { _ = names.popLast() } else { names.append(name) }
        }
        return "/" + names.joined(separator: "/")
    }
}
