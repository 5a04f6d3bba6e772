import RunRecord

/// What the diagnosis of a failure needs to know about a replicated service. The labs fill it in during a recorded run.
package final class RecordedService {
    /// The servers that share a log.
    package struct Group {
        package let machines: [Int]
        /// A server's consensus module, and what the service's `inspect()` returns. Nil if the server is down.
        package let inspect: (_ server: Int) -> (consensus: AnyObject, service: () -> Any)?
    }

    /// A call of a client or of the test.
    package struct Operation {
        package let machine: Int
        package let fields: [(name: StaticString, value: RecordValue)]
        package let start: VirtualTime
        package var end: VirtualTime?
        package var output: RecordValue = .none
    }

    package private(set) var groups: [Group] = []
    /// An operation's number in the record is its index plus one.
    package internal(set) var operations: [Operation] = []
    /// The kinds of failure that the consensus protocol's invariants have reported.
    package var consensusViolations: [LabFailure.Kind] = []

    package func addGroup(of machines: [Int], inspect: @escaping (Int) -> (consensus: AnyObject, service: () -> Any)?) {
        groups.append(Group(machines: machines, inspect: inspect))
    }
}
