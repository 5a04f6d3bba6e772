import Foundation

extension Listing {
    /// Finds a file at any depth. Archives are opened, one level at a time, until it is found.
    /// - Throws: `Refusal` if there is none, or if there are different ones.
    func contents(ofOnly name: String) throws -> Data {
        // Course systems and browsers add to a name, as in `puzzles-1.json` and `puzzles (2).json`.
        let stem = String(name.prefix { $0 != "." })
        let ending = String(name.drop { $0 != "." })
        var found: [File] {
            files.filter { $0.name.lowercased().contains(stem) && $0.name.lowercased().hasSuffix(ending) }
        }
        var opened = 0
        while found.isEmpty, let archive = files.first(where: { Archive.stem(of: $0.name) != nil }) {
            opened += 1
            guard opened <= limits.archives else {
                throw Refusal(nil, "the submission exceeds the limit of \(limits.archives) archives: \(Archive.remedy)")
            }
            try open(archive)
        }
        let candidates = found.sorted { $0.shown < $1.shown }
        guard let first = candidates.first else {
            throw Refusal(nil, "the submission holds no \(name): solve a puzzle, and submit the archive of labs pack.")
        }
        func read(_ file: File) throws -> Data {
            guard file.kind == .regular, file.size <= limits.bytes else {
                throw Refusal(file.shown, "must be a regular file of at most \(limits.bytes >> 20) MB: use labs pack.")
            }
            return try file.contents()
        }
        let data = try read(first)
        for other in candidates.dropFirst() {
            try checkTime()
            guard try read(other) != data else { continue }
            throw Refusal(other.shown, "differs from \(first.shown.debugDescription): keep only one.")
        }
        return data
    }
}
