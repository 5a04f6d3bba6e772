import Foundation
import GradePolicy

/// The labs that intake searches for.
package struct LabFolders: Sendable {
    /// The labs whose files are read.
    let wanted: [String]
    /// The names of the skeleton's files, for every lab. They identify files that are in no lab's folder.
    private let skeleton: [String: Set<String>]
    private let labsByKey: [String: String]
    /// The name of the only file that is read, if puzzle solutions are graded instead of code.
    private(set) var dataFile: String?

    /// Nil if only Swift is looked for.
    package var programs: ProgramFolders?
    /// The paths of files on the disk that are no part of the submission, although they lie in its folder.
    package var ignored: [String] = []

    /// Searches for a single data file instead of labs.
    package init(dataFile: String) {
        self.init(wanted: [], skeleton: [:])
        self.dataFile = dataFile
    }

    init(wanted: [String], skeleton: [String: Set<String>]) {
        self.wanted = wanted
        self.skeleton = skeleton
        labsByKey = Dictionary((skeleton.keys + wanted).map { (Self.key($0), $0) }) { first, _ in first }
    }

    /// - Parameters:
    ///   - wanted: the labs whose files are read.
    ///   - all: all labs of the kit.
    ///   - skeleton: the kit's `Labs` folder.
    package init(wanted: [String], all: [String], skeleton: String) {
        let names = all.map { (try? FileManager.default.contentsOfDirectory(atPath: "\(skeleton)/\($0)")) ?? [] }
        self.init(wanted: wanted, skeleton: Dictionary(uniqueKeysWithValues: zip(all, names.map { Set($0) })))
    }

    private static func key(_ name: String) -> String { name.lowercased().filter { !" _-".contains($0) } }

    /// The lab of a folder or archive called `Lab2Raft`, `lab2-raft` or `Lab2Raft.zip`.
    func lab(named name: String) -> String? {
        ["lab", "mit"].contains(name.prefix(3).lowercased()) ? labsByKey[Self.key(Archive.stem(of: name) ?? name)] : nil
    }

    /// The labs that files with these names belong to. There are several if the files are mixed, or match equally well.
    func labs(ofFiles names: [String]) -> [String] {
        // Strip the number that Canvas adds to a file that is uploaded again, as in `Raft-1.swift`.
        let names = Set(names.map { $0.replacing(/-[0-9]+\.swift$/, with: ".swift") })
        // Consider only the graded track's labs: the standard and 6.5840 tracks share file names, such as Clerk.swift.
        let isForTrack = wanted.contains(where: LabName.isOnTrack)
        let rivals = skeleton.keys.filter { LabName.isOnTrack($0) == isForTrack && !LabName.isElective($0) }
        let matches = skeleton.filter { wanted.contains($0.key) || rivals.contains($0.key) }
            .mapValues { $0.intersection(names) }
        let most = matches.values.map(\.count).max() ?? 0
        guard most > 0 else { return [] }
        let best = matches.filter { $0.value.count == most }.keys.sorted()
        guard let first = best.first(where: wanted.contains) else { return [best[0]] }
        return wanted.filter {
            best.contains($0) || matches[$0, default: []].subtracting(matches[first] ?? []).count > 1
        }
    }
}
