/// The names of a run's machines, such as `S2` for a server and `C0` for a client. Machines are numbered in the order
/// in which they are added.
package struct MachineNames: Sendable {
    /// The number of the machine that the test runs on.
    package static let tester = -1

    private var names: [String] = []
    private var servers: Set<Int> = []

    package init() {}

    /// - Returns: the number of the new machine.
    package mutating func add(_ name: String, isServer: Bool) -> Int {
        if isServer { servers.insert(names.count) }
        names.append(name)
        return names.count - 1
    }

    /// The numbers of all machines but the test's own.
    package var numbers: Range<Int> { names.indices }

    /// Whether a machine is a server, and neither a client nor the test's own.
    package func isServer(_ number: Int) -> Bool { servers.contains(number) }

    /// The name of a machine; the test's own has a negative number.
    package subscript(number: Int) -> String {
        number < 0 ? "the test" : names.indices.contains(number) ? names[number] : "machine \(number)"
    }
}
