/// The rosters that commands have passed, to tell a new export from a repeated one. Their paths do not matter.
struct RosterHistory: Codable {
    enum Age {
        case new, repeated
        /// Not passed before, but it has an earlier roster's contents, or was saved before another one.
        case doubtful
        /// It equals a roster that an older kit stored without its time.
        case unknown

        /// Whether no earlier command has passed it.
        var isFresh: Bool { self == .new || self == .doubtful }
    }

    /// The files' modification times, by the digest of their cells.
    private var times: [String: [Double]] = [:]

    /// - Parameter stored: the rosters of an older kit, whose times are unknown.
    init(stored: [CSVTable]) {
        for table in stored { times[Self.digest(of: table)] = [] }
    }

    mutating func add(_ roster: Roster) -> Age {
        guard let key = roster.table.map(Self.digest), let time = roster.modificationTime else { return .unknown }
        let known: [Double]? = times[key]
        if known?.contains(time) == true { return .repeated }
        let isLatest: Bool = times.values.joined().max().map { $0 <= time } ?? times.isEmpty
        times[key, default: []].append(time)
        if known?.isEmpty == true { return .unknown }
        return known == nil && isLatest ? .new : .doubtful
    }

    func isLatest(_ roster: Roster) -> Bool { roster.modificationTime == times.values.joined().max() }

    mutating func merge(_ other: RosterHistory) {
        times.merge(other.times) { Set($0 + $1).sorted() }
    }

    /// FNV-1a, because `Hasher` differs between processes.
    private static func digest(of table: CSVTable) -> String {
        let text: String = CSV.text(of: [table.header] + table.rows.map(\.cells))
        let hash: UInt64 = text.utf8.reduce(0xcbf2_9ce4_8422_2325) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }
        return String(hash, radix: 16)
    }
}
