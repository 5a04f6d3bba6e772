/// Finds where a solution's variables and messages hold the numbers of shards, from their values alone. A column is
/// a place that holds numbers, such as a table's keys or one field of its rows.
final class ShardColumns {
    private typealias Columns = [String: Set<Int>]

    private let shards: Range<Int>
    /// For each property, the column that changed in just those shards that a group gained or lost.
    private var ofProperties: [[String]: String] = [:]
    /// The numbers in each column of the messages and commands that no clerk sent.
    private var ofPayloads: Columns = [:]
    /// The shards that some group has ceased to serve.
    private var released: Set<Int> = []

    init(count: Int, in history: RunHistory) {
        shards = 0..<count
        var matches: [[String]: [(column: String, shards: [Int])]] = [:]
        for step in history.groups.filter({ $0.number != nil }).flatMap(history.progress) {
            let moves: [Set<Int>] = Self.moves(in: step, owners: history.owners)
            guard !moves.isEmpty else { continue }
            released.formUnion(Set(step.from.status.serves ?? []).subtracting(step.to.status.serves ?? []))
            for (property, changes) in Dictionary(grouping: step.changes, by: \.property) {
                let all: Columns = changes.reduce(into: [:]) { $0.merge(Self.columns(of: $1)) { $0.union($1) } }
                matches[property, default: []] += all.filter { moves.contains($1) }.map { ($0, Array($1)) }
            }
        }
        for (property, found) in matches {
            // A term or a configuration's number can equal a shard's once or twice.
            ofProperties[property] =
                Dictionary(found, uniquingKeysWith: +).filter { Set($1).count >= min(3, released.count) }
                .max { ($0.value.count, $0.key) < ($1.value.count, $1.key) }?.key
        }
        for payload in history.moves.map(\.request) + history.ownCommands.values {
            for (column, number) in payload.numbers { ofPayloads[column, default: []].insert(number) }
        }
    }

    func isChange(_ change: Change, of shard: Int, in state: Value) -> Bool {
        guard !change.isInspected, state[change.property.dropLast()]?.isConfiguration != true else { return false }
        if let column = ofProperties[change.property] {
            return Self.columns(of: change)[column]?.contains(shard) == true
        }
        return state[change.property]?.children.count == shards.count
            && change.path.dropFirst(change.property.count).first == "[\(shard)]"
    }

    /// The numbers in a payload that are most likely those of shards. That selects lines, but proves nothing.
    func likelyShards(in payload: Payload) -> [Int] {
        let varieties: [Int] = payload.numbers.map { column, _ in
            ofPayloads[column].map { $0 == released ? .max : $0.allSatisfy(shards.contains) ? $0.count : 0 } ?? 0
        }
        let most: Int = max(1, varieties.max() ?? 0)
        return zip(payload.numbers, varieties).filter { $1 == most }.map(\.0.number)
    }

    /// The sets of shards that a server began or ceased to serve or own.
    private static func moves(in step: Transition, owners: [[Int]]) -> [Set<Int>] {
        let served: [Set<Int>] = [step.from, step.to].map { Set($0.status.serves ?? []) }
        let owned: [Set<Int>] = [step.from, step.to].map { sample in
            let groups: [Int] = owners.dropFirst(max(0, sample.status.configuration ?? 0)).first ?? []
            return Set(groups.indices.filter { groups[$0] == sample.server.group.number })
        }
        return [served, owned].flatMap { [$0[0].subtracting($0[1]), $0[1].subtracting($0[0])] }.filter { !$0.isEmpty }
    }

    private static func columns(of change: Change) -> Columns {
        var columns: Columns = [:]
        func enter(_ place: String, _ label: String) -> String {
            guard label.hasPrefix("[") else { return place + label }
            for (position, number) in label.numbers.enumerated() {
                columns["\(place)[\(position)", default: []].insert(number)
            }
            return place + "[]"
        }
        func visit(_ value: Value?, at place: String, levels: Int) {
            guard let value, levels > 0 else { return }
            if let number = Int(value.text) { columns[place, default: []].insert(number) }
            for (label, child) in value.children { visit(child, at: enter(place, label), levels: levels - 1) }
        }
        let place: String = change.path.reduce("", enter)
        if change.old == nil || change.new == nil { visit(change.old ?? change.new, at: place, levels: 3) }
        return columns
    }
}
