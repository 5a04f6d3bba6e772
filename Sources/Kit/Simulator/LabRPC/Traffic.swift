/// Counters of network traffic, defined as in MIT's labrpc.
public struct Traffic: Sendable, Equatable {
    /// The number of calls, including calls to servers that are down or unreachable.
    public internal(set) var calls: Int = 0
    /// The bytes of all arguments sent and of all replies delivered.
    public internal(set) var bytes: Int = 0
    /// Calls that each machine made since its last start, by machine number.
    public internal(set) var callsMade: [Int] = []
    /// Requests that reached each server since its last start, by machine number.
    public internal(set) var requestsReceived: [Int] = []
    /// Bytes of the arguments and replies that each server received since its last start, by machine number.
    public internal(set) var bytesReceived: [Int] = []
    /// Each machine's call counts by method, across restarts. The index is the machine number plus one, because the
    /// test's machine is -1.
    private var tallies: [[Tally]] = []
    /// A cache of method names, because computing a type's name is slow.
    private var names: [ObjectIdentifier: String] = [:]

    /// How often a method was called.
    private struct Tally: Sendable, Equatable {
        let method: ObjectIdentifier
        var count: Int
    }

    /// Creates counters that are all zero.
    public init() {}

    mutating func startCounting(for machine: Int) {
        if machine >= requestsReceived.count {
            let missing = machine + 1 - requestsReceived.count
            callsMade.append(contentsOf: repeatElement(0, count: missing))
            requestsReceived.append(contentsOf: repeatElement(0, count: missing))
            bytesReceived.append(contentsOf: repeatElement(0, count: missing))
        }
        callsMade[machine] = 0
        requestsReceived[machine] = 0
        bytesReceived[machine] = 0
    }

    mutating func count(callOf method: any Method.Type, by machine: Int, bytes: Int) {
        calls += 1
        self.bytes += bytes
        if callsMade.indices.contains(machine) { callsMade[machine] += 1 }
        let row = max(0, machine + 1)
        let id = ObjectIdentifier(method)
        if row >= tallies.count { tallies.append(contentsOf: repeatElement([], count: row + 1 - tallies.count)) }
        // A machine calls few methods, so a linear search is faster than a dictionary.
        if let index = tallies[row].firstIndex(where: { $0.method == id }) {
            tallies[row][index].count += 1
        } else {
            tallies[row].append(Tally(method: id, count: 1))
            if names[id] == nil { names[id] = method.name }
        }
    }

    mutating func count(requestOf bytes: Int, to machine: Int) {
        requestsReceived[machine] += 1
        bytesReceived[machine] += bytes
    }

    mutating func count(replyOf bytes: Int, to machine: Int) {
        self.bytes += bytes
        // The test's own machine has a negative number.
        if bytesReceived.indices.contains(machine) { bytesReceived[machine] += bytes }
    }

    /// Requests that reached all servers since their last start.
    public var totalRequestsReceived: Int { requestsReceived.reduce(0, +) }

    /// The numbers of the machines that ever made a call.
    public var callers: [Int] { tallies.indices.filter { !tallies[$0].isEmpty }.map { $0 - 1 } }

    /// Returns a machine's number of calls for each method name.
    @_optimize(none)
    public func calls(by machine: Int) -> [String: Int] {
        let row = max(0, machine + 1)
        guard row < tallies.count else { return [:] }
        return Dictionary(tallies[row].map { (names[$0.method]!, $0.count) }, uniquingKeysWith: +)
    }
}
