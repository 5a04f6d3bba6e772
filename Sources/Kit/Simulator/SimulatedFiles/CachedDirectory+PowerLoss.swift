import Simulation

/// How much of the unsynced data a power loss takes. The first three are the cases that break logs.
package enum PowerLoss: Int, CaseIterable {
    case nothing, everything
    /// A part of each file's last append.
    case lastRecord
    /// Anything that the model allows.
    case arbitrary
}

extension CachedDirectory {
    /// Returns a number below the bound. Zero loses least.
    package typealias Chooser = (_ bound: Int) -> Int

    /// - Returns: a description of each thing that was lost.
    @discardableResult
    package mutating func losePower(taking loss: PowerLoss, filling filler: Filler = .zeros, choose: Chooser)
        -> [String]
    {
        var numbers: [String: Int] = syncedNumbers
        var lostChanges: [NameChange] = []
        for change in unsyncedChanges {
            let lacksCause: Bool = lostChanges.contains { $0.names.contains(where: change.names.contains) }
            if lacksCause || loss == .everything || loss == .arbitrary && choose(2) == 1 {
                lostChanges.append(change)
            } else {
                change.apply(to: &numbers)
            }
        }
        var lost: [String] = []
        var contents: [Int: CachedFile] = [:]
        for (name, number) in numbers.sorted(by: { $0.key < $1.key }) {
            guard let file = files[number] else { continue }
            let remains: Remains = Remains(
                of: file, after: loss, sectorSize: sectorSize, filler: filler, choose: choose)
            contents[number] = remains.file
            lost += remains.losses(of: name)
        }
        reset(to: numbers, contents)
        return lost + lostChanges.map(\.words)
    }

    /// The result of a power loss for every sequence of choices. Some results are equal.
    package var outcomesOfPowerLoss: [CachedDirectory] {
        var outcomes: [CachedDirectory] = []
        var choices: [(value: Int, bound: Int)] = []
        while true {
            var (outcome, depth): (CachedDirectory, Int) = (self, 0)
            outcome.losePower(taking: .arbitrary) { bound in
                if depth == choices.count { choices.append((0, bound)) }
                depth += 1
                return choices[depth - 1].value
            }
            outcomes.append(outcome)
            while let last = choices.last, last.value + 1 == last.bound { choices.removeLast() }
            guard !choices.isEmpty else { return outcomes }
            choices[choices.count - 1].value += 1
        }
    }
}

extension CachedDirectory.NameChange {
    fileprivate var words: String {
        guard let old else { return "the creation of \(new ?? "")" }
        return new.map { "the renaming of \(old) to \($0)" } ?? "the removal of \(old)"
    }
}

/// What a power loss leaves of a file.
private struct Remains {
    private let version: CachedFile.Version
    private let isRestored: Bool
    private let filler: Filler
    private var holes: [Range<Int>] = []
    private var bytes: [UInt8]

    init(of file: CachedFile, after loss: PowerLoss, sectorSize: Int, filler: Filler, choose: CachedDirectory.Chooser) {
        self.filler = filler
        let count: Int = file.versions.count
        let undone: Int = loss == .everything ? count - 1 : loss == .arbitrary && count > 1 ? choose(count) : 0
        version = file.versions[count - 1 - undone]
        isRestored = undone > 0
        bytes = version.bytes
        let unsynced: [Range<Int>] = version.unsynced
        guard !unsynced.isEmpty else { return }

        var sectors: [Int] = []
        switch loss {
        case .nothing: break
        case .everything:
            bytes.removeLast(bytes.count - version.leastSize)
            sectors = Self.sectors(of: unsynced, size: sectorSize)
        case .lastRecord:
            let size: Int = bytes.count - max(version.leastSize, version.appends.last?.offset ?? 0)
            if size > 1, choose(3) < 2 {
                bytes.removeLast(1 + choose(size - 1))
            } else {
                sectors = Self.sectors(of: unsynced, size: sectorSize).suffix(1)
            }
        case .arbitrary:
            bytes.removeLast(choose(bytes.count - version.leastSize + 1))
            let remaining: [Range<Int>] = unsynced.map { [bytes] in $0.clamped(to: bytes.indices) }
            sectors = Self.sectors(of: remaining, size: sectorSize).filter { _ in choose(2) == 1 }
        }
        holes = sectors.flatMap { [bytes] sector in
            let range: Range<Int> = (sector * sectorSize..<(sector + 1) * sectorSize).clamped(to: bytes.indices)
            return unsynced.map { $0.clamped(to: range) }.filter { !$0.isEmpty }
        }
        for hole in holes { filler.fill(hole, in: &bytes) }
    }

    var file: CachedFile {
        let offsets: [Int?] = [version.garbage, filler.isGarbage ? holes.first?.lowerBound : nil]
        return CachedFile(synced: bytes, garbage: offsets.compactMap(\.self).filter { $0 < bytes.count }.min())
    }

    private static func sectors(of ranges: [Range<Int>], size: Int) -> [Int] {
        Set(ranges.filter { !$0.isEmpty }.flatMap { $0.lowerBound / size...($0.upperBound - 1) / size }).sorted()
    }

    func losses(of name: String) -> [String] {
        var losses: [String] = isRestored ? ["the truncation of \(name) and all later writes to it"] : []
        if let first = holes.first {
            let size: String = counted(bytes: holes.reduce(0) { $0 + $1.count })
            let start: Int = first.lowerBound
            losses.append("\(size) of \(name) from offset \(start) on (\(age(of: start)), now \(filler.word))")
        }
        if bytes.count < version.bytes.count {
            let size: String = counted(bytes: version.bytes.count - bytes.count)
            losses.append("the last \(size) of \(name) (\(age(of: bytes.count)))")
        }
        return losses
    }

    private func age(of offset: Int) -> String {
        let time: VirtualTime = version.appends.last { $0.offset <= offset }?.time ?? .zero
        return "written since \(time)\(version.failed.contains { $0.contains(offset) } ? ", but its sync failed" : "")"
    }
}

func counted(bytes count: Int) -> String { count == 1 ? "1 byte" : "\(count) bytes" }
