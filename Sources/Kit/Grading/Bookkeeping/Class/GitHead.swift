import Foundation
import Grading

/// Finds the commit of a clone. It reads git's files as text, because git would obey a submission's configuration.
enum GitHead {
    /// - Returns: nil if the folder is no clone, or keeps its references in another way.
    static func commit(of folder: [UInt8]) -> String? {
        var value: Substring? = lines(of: "HEAD", in: folder).first
        if let name = value?.wholeMatch(of: /ref: (refs\/.+)/)?.1, !name.contains("..") {
            let packed: Substring? = lines(of: "packed-refs", in: folder).first { $0.hasSuffix(" \(name)") }
            value = lines(of: String(name), in: folder).first ?? packed?.prefix { $0 != " " }
        }
        return value?.wholeMatch(of: /[0-9a-f]{40,64}/).map { String($0.output) }
    }

    private static func lines(of name: String, in folder: [UInt8]) -> [Substring] {
        let path: [UInt8] = folder + "/.git/\(name)".utf8
        // To open a pipe would block.
        guard Disk.status(of: path).map({ $0.st_mode & S_IFMT == S_IFREG }) == true,
            let data = try? FileHandle(forReadingAtPath: Disk.name(path))?.read(upToCount: 1 << 22)
        else { return [] }
        return String(decoding: data, as: UTF8.self).split(whereSeparator: \.isNewline)
    }
}
