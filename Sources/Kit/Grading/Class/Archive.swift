import Foundation

/// What archives there are, by how their names end.
enum Archive: String, CaseIterable {
    case zip = ".zip"
    case tar = ".tar.gz"
    case tgz = ".tgz"

    /// The most bytes that an archive may hold, and the most of one file in it. Both are far more than a submission may
    /// have: a copy of the whole repository will do.
    private static let limit = 64 << 20
    private static let limitOfFile = 8 << 20

    /// - Returns: nil if the name is that of no archive.
    init?(named name: String) {
        guard let archive = Self.allCases.first(where: { name.lowercased().hasSuffix($0.rawValue) }) else { return nil }
        self = archive
    }

    /// The outside programs that unpack it.
    var programs: [String] { self == .zip ? ["unzip"] : ["tar", "gzip"] }

    /// Unpacks an archive of this kind, in place of whatever was there before.
    /// - Throws: `Refusal` if it can't be unpacked.
    func unpack(_ path: String, to place: String) throws {
        try Self.empty(place)
        guard let size = try size(of: path) else { throw Refusal(nil, "the archive can't be read.") }
        guard size <= Self.limit else {
            throw Refusal(nil, "the archive holds \(size) bytes; it may hold \(Self.limit).")
        }
        let limits = ["prlimit", "--fsize=\(Self.limitOfFile)", "--cpu=20"]
        let words =
            switch self {
            case .zip: ["unzip", "-q", "-o", path, "-d", place]
            case .tar, .tgz: ["tar", "--extract", "--gzip", "--no-same-owner", "--file", path, "--directory", place]
            }
        let unpacked = try Tool.run(limits + words, patience: .seconds(30))
        // An archive says which rights its files have, and only root could read and remove those that have none.
        _ = try Tool.run(["chmod", "-R", "u+rwX", place])
        guard unpacked.ending == .status(0) else { throw Refusal(nil, "the archive can't be unpacked.") }
    }

    /// What stayed of one student's archive would be graded as the next one's.
    private static func empty(_ place: String) throws {
        // Foundation gives up where a path gets too long.
        let removed = try Tool.run(["rm", "-rf", place])
        guard removed.ending == .status(0) else {
            throw Workshop.Problem(sentence: "\(place) can't be emptied: remove it, and grade again.")
        }
        try FileManager.default.createDirectory(atPath: place, withIntermediateDirectories: true)
    }

    /// How many bytes an archive says it holds; nil if it says nothing that can be understood.
    private func size(of path: String) throws -> Int? {
        switch self {
        case .zip:
            let listed = try Tool.run(["unzip", "-Zt", path], patience: .seconds(30))
            return listed.output.firstMatch(of: /, ([0-9]+) bytes uncompressed/).flatMap { Int($0.output.1) }
        case .tar, .tgz:
            // The name of an owner could have a space and a number in it.
            let words = ["tar", "--list", "--verbose", "--numeric-owner", "--gzip", "--file", path]
            let listed = try Tool.run(words, patience: .seconds(30))
            return listed.ending == .status(0) ? Self.size(ofListing: listed.output) : nil
        }
    }

    /// The sum of the sizes that `tar` lists, or the largest number: a file of holes may claim any size.
    static func size(ofListing listing: String) -> Int {
        // Rights, owner, size, date, time, name.
        let sizes = listing.split(separator: "\n").compactMap { line in
            line.split(separator: " ").dropFirst(2).first.flatMap { UInt64($0) }
        }
        return Int(clamping: sizes.reduce(UInt128(0)) { $0 + UInt128($1) })
    }
}
