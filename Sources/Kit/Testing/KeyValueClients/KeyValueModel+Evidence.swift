import Linearizability
import SimulatedWorld

extension KeyValueModel {
    /// Finds the writes that a read repeats or lacks, by splitting its result into the values written to its key. A
    /// substring search would wrongly find `6.1` in `6.11`.
    package static func writes(
        contradictedBy read: ClientOperation<Input, Output>, in history: [ClientOperation<Input, Output>]
    ) -> [Int] {
        guard case .value(let result)? = read.output else { return [] }
        var writes: [(index: Int, value: String, isPut: Bool)] = []
        for (index, write) in history.enumerated()
        where write.input.key == read.input.key && write.call < read.end ?? .max {
            switch write.input {
            case .put(_, let value): writes.append((index, value, true))
            case .append(_, let value): writes.append((index, value, false))
            case .get: break
            }
        }
        let values: [String] = writes.map(\.value).filter { !$0.isEmpty }.sortedUnspecialised {
            $0.utf8.count > $1.utf8.count
        }
        var found: [String: Int] = [:]
        var rest: Substring.UTF8View = result[...].utf8
        while let value = values.first(where: { rest.starts(with: $0.utf8) }) {
            found[value, default: 0] += 1
            rest = rest.dropFirst(value.utf8.count)
        }
        let written: [String: Int] = Dictionary(values.map { ($0, 1) }, uniquingKeysWith: +)
        let repeated = writes.filter { found[$0.value, default: 0] > written[$0.value, default: 0] }
        let missing = writes.filter { write in
            let operation: ClientOperation<Input, Output> = history[write.index]
            guard !write.value.isEmpty, found[write.value] == nil, operation.end ?? .max < read.call else {
                return false
            }
            // The write does not count as missing if a later or concurrent put may have overwritten it.
            return !writes.contains {
                $0.isPut && $0.index != write.index && history[$0.index].end ?? .max > operation.call
            }
        }
        return (repeated + missing).map(\.index)
    }
}
