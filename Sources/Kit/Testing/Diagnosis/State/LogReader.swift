import Foundation
import SimulatedWorld

/// Finds the commands in a Raft's log by reflection, since `RaftPeer` exposes only their terms.
struct LogReader {
    /// The positions of the properties that lead from Raft to its log, once that has been found.
    private var route: [Int]?
    private var searchesLeft: Int = 20

    /// Nil if the log has an unfamiliar shape.
    mutating func command(at index: Int, term: Int, in raft: AnyObject, status: Status) -> [UInt8]? {
        func command(in log: Any) -> [UInt8]? {
            guard let entry = Self.entry(at: index, in: log, status: status) else { return nil }
            let hasTerm: Bool = Mirror(reflecting: entry).children.contains { Int(integer: $0.value) == term }
            return hasTerm ? Self.bytes(in: entry, levels: 3) : nil
        }
        if route == nil, searchesLeft > 0 {
            searchesLeft -= 1
            route = Self.route(from: raft, levels: 6) { command(in: $0) != nil }
        }
        var log: Any? = route == nil ? nil : raft
        for position in route ?? [] { log = log.flatMap { Mirror(reflecting: $0).descendant(position) } }
        return log.flatMap(command)
    }

    private static func route(from value: Any, levels: Int, to isLog: (Any) -> Bool) -> [Int]? {
        if isLog(value) { return [] }
        guard levels > 0, LabName(startOf: String(reflecting: type(of: value))) != nil else { return nil }
        for (position, child) in Mirror(reflecting: value).children.enumerated() {
            if let rest = route(from: child.value, levels: levels - 1, to: isLog) { return [position] + rest }
        }
        return nil
    }

    private static func entry(at index: Int, in log: Any, status: Status) -> Any? {
        if let table = log as? any KeyedRows { return table.row(index) }
        let mirror: Mirror = Mirror(reflecting: log)
        // A shorter list is something else, such as a queue of entries to send.
        guard mirror.displayStyle == .collection, mirror.children.count >= status.lastIndex - status.snapshotIndex
        else { return nil }
        let offset: Int = mirror.children.count - 1 - (status.lastIndex - index)
        return offset < 0 ? nil : mirror.descendant(offset)
    }

    private static func bytes(in value: Any, levels: Int) -> [UInt8]? {
        if type(of: value) == [UInt8].self { return value as? [UInt8] }
        if let data = value as? Data { return Array(data) }
        guard levels > 0 else { return nil }
        return Mirror(reflecting: value).children.compactMap { bytes(in: $0.value, levels: levels - 1) }.first
    }
}
