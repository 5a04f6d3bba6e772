import LabKit

struct Entry: Codable, Sendable {
    var epoch: Int
    var payload: [UInt8]
}

/// Term, vote and log, kept on disk as a write-ahead journal.
struct Journal {
    private enum Record: Codable, Sendable {
        case ballot(epoch: Int, choice: Int?)
        case cut(length: Int)
        case entry(Entry)
    }

    private(set) var epoch = 0
    private(set) var choice: Int?
    private(set) var entries: [Entry] = []
    private var records: [Record] = []
    private var isDirty = false
    private let disk: Disk

    init(disk: Disk) {
        self.disk = disk
        for record in disk.load([Record].self) ?? [] { play(record) }
        checkpoint()
        sync()
    }

    var end: Int { entries.count }

    /// The epoch of the entry at an index from 0 to `end`.
    func epoch(at index: Int) -> Int { index == 0 ? 0 : entries[index - 1].epoch }

    /// The last index whose entry is of this epoch or an earlier one.
    func end(ofEpoch wanted: Int) -> Int {
        var (low, high) = (0, end)
        while low < high {
            let middle = (low + high + 1) / 2
            if epoch(at: middle) <= wanted { low = middle } else { high = middle - 1 }
        }
        return low
    }

    mutating func set(epoch: Int, choice: Int?) { write(.ballot(epoch: epoch, choice: choice)) }
    mutating func cut(to length: Int) { write(.cut(length: length)) }
    mutating func append(_ entry: Entry) { write(.entry(entry)) }

    /// Saves all pending records atomically.
    mutating func sync() {
        guard isDirty else { return }
        if records.count > 2 * entries.count + 32 { checkpoint() }
        disk.save(records)
        isDirty = false
    }

    private mutating func checkpoint() {
        records = [.ballot(epoch: epoch, choice: choice)] + entries.map { .entry($0) }
        isDirty = true
    }

    private mutating func write(_ record: Record) {
        play(record)
        records.append(record)
        isDirty = true
    }

    private mutating func play(_ record: Record) {
        switch record {
        case .ballot(let epoch, let choice): (self.epoch, self.choice) = (epoch, choice)
        case .cut(let length): entries.removeLast(entries.count - length)
        case .entry(let entry): entries.append(entry)
        }
    }
}
