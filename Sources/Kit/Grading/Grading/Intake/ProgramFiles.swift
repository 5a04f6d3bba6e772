import CourseFile
import Foundation

/// Reads the source files of one program.
struct ProgramFiles {
    let form: Form
    let place: ProgramPlace
    let listing: Listing

    /// `labs pack` leaves its archive in the program's own folder.
    static func isArchived(_ path: [String], below folder: [String]) -> Bool {
        path.starts(with: folder) && path.dropFirst(folder.count).contains { Archive.stem(of: $0) != nil }
    }

    /// - Returns: their contents in UTF-8, by their paths below the place's root.
    /// - Throws: `Refusal`.
    func read() throws -> [String: Data] {
        let all: [Listing.File] = listing.files.filter(belongs)
        let own: [Listing.File] = all.filter { !ProgramPlace.isVendored($0.path) }
        let vendored: [Listing.File] = all.filter { ProgramPlace.isVendored($0.path) }
        return try read(own, of: "the program", within: listing.limits, remedy: "submit only your own code")
            .merging(
                read(vendored, of: "the folder vendor", within: listing.limits.ofVendor, remedy: "use fewer modules")
            ) { $1 }
    }

    private func belongs(_ file: Listing.File) -> Bool {
        let parent: [String] = file.path.dropLast()
        return ProgramFolders.file(file.name, belongsTo: form)
            && ([place.folder] + place.dependencies).contains { folder in
                parent.starts(with: folder) && !Self.isArchived(parent, below: folder)
                    && !parent.dropFirst(folder.count).contains(where: ProgramFolders.generated.contains)
            }
    }

    private func read(_ chosen: [Listing.File], of subject: String, within limits: IntakeLimits, remedy: String) throws
        -> [String: Data]
    {
        let bytes: Int = chosen.map(\.size).reduce(0) { min($0, 1 << 40) + min($1, 1 << 40) }
        guard chosen.count <= limits.files, bytes <= limits.bytes else {
            throw Refusal(
                nil, "\(subject) has over \(limits.files) source files or \(limits.bytes >> 20) MB: \(remedy).")
        }
        let depth: Int = place.root.count
        var files: [String: Data] = [:]
        for file in chosen {
            let name: String = file.path.dropFirst(depth).joined(separator: "/")
            guard file.kind == .regular else {
                throw Refusal(file.shown, "is a link or a special file: submit the source itself.")
            }
            guard file.size <= limits.bytesOfFile else {
                throw Refusal(file.shown, "has \(file.size) bytes, and the limit is \(limits.bytesOfFile): split it.")
            }
            guard name.utf8.count <= 200, !name.unicodeScalars.contains(where: { $0.value < 32 }) else {
                throw Refusal(file.shown, "has a name that the build cannot use: rename it.")
            }
            let contents: Data = try file.contents()
            let text: Data
            do { text = Data(try UserText.text(of: contents, repairing: true).utf8) } catch {
                throw Refusal(file.shown, error.description)
            }
            guard files.updateValue(text, forKey: name) ?? text == text else {
                throw Refusal(file.shown, "is there twice, with different contents: keep only one.")
            }
        }
        return files
    }
}
