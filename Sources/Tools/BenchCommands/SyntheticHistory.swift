import Linearizability
import Simulation

/// Generates histories of concurrent clients of one object. Each operation takes effect between its call and its
/// return.
struct SyntheticHistory {
    let clients: Int
    let operations: Int

    /// Reads and writes.
    /// - Parameter values: the number of distinct values. If it exceeds `operations`, every write is unique.
    func register(values: Int) -> [ClientOperation<CompareAndSetRegister.Input, CompareAndSetRegister.Output>] {
        var value: Int?
        return make { number, random in
            if random.next(below: 2) == 0 { return (.read, .value(value)) }
            let written = values > operations ? number : Int(random.next(below: UInt64(values)))
            value = written
            return (.write(written), .done)
        }
    }

    /// Reads, writes and compare-and-set operations.
    func compareAndSets(values: Int) -> [ClientOperation<CompareAndSetRegister.Input, CompareAndSetRegister.Output>] {
        var value: Int?
        return make { _, random in
            let old = Int(random.next(below: UInt64(values)))
            let new = Int(random.next(below: UInt64(values)))
            switch random.next(below: 3) {
            case 0: return (.read, .value(value))
            case 1:
                value = new
                return (.write(new), .done)
            default:
                let isMatch = value == old
                if isMatch { value = new }
                return (.compareAndSet(old: old, new: new), .matched(isMatch))
            }
        }
    }

    /// Gets, appends and puts on one key. Every written value is unique.
    /// - Parameters:
    ///   - puts: one in this many operations is a put; 0 means none.
    ///   - gets: one in this many of the other operations is a get.
    ///   - isFaulty: whether one of the last gets returns a stale value from the middle of the history.
    func texts(
        puts: Int, gets: Int = 2, isFaulty: Bool = false
    ) -> [ClientOperation<KeyValueModel.Input, KeyValueModel.Output>] {
        var value = ""
        var old = ""
        return make { number, random in
            if number == operations / 2 { old = value }
            if puts > 0, random.next(below: UInt64(puts)) == 0 {
                value = "x \(number) y"
                return (.put(key: "0", value: value), .done)
            }
            if random.next(below: UInt64(gets)) == 0 {
                return (.get(key: "0"), .value(isFaulty && number > operations - 10 ? old : value))
            }
            value += "x \(number) y"
            return (.append(key: "0", value: "x \(number) y"), .done)
        }
    }

    private func make<Input, Output>(
        _ effect: (Int, inout SeededGenerator) -> (Input, Output)
    ) -> [ClientOperation<Input, Output>] {
        var random = SeededGenerator(seed: 1)
        var clocks = Array(repeating: 0, count: clients)
        let moments = (0..<operations).map { number in
            let client = number % clients
            let call = clocks[client] + 1 + Int(random.next(below: 100))
            let moment = call + Int(random.next(below: 1000))
            clocks[client] = moment + Int(random.next(below: 1000))
            return (moment: moment, client: client, call: call, end: clocks[client])
        }
        return moments.sorted { $0 < $1 }.enumerated().map { number, moment in
            let (input, output) = effect(number, &random)
            return ClientOperation(
                client: moment.client, input: input, output: output, call: moment.call, end: moment.end)
        }
    }
}
