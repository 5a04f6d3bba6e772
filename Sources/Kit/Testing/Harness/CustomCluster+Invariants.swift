extension CustomCluster {
    /// Checks an invariant whenever a server has started or taken a step. A violation is a safety failure, whose report
    /// marks that step.
    /// - Parameters:
    ///   - name: the kind of the failure, such as `twoOwners`.
    ///   - violation: reads the running servers with `look`, and returns a sentence if the invariant is violated.
    public func addInvariant(_ name: String, violation: @escaping () -> String?) {
        invariants.append((LabFailure.Kind(rawValue: name, severity: .safety), violation))
    }

    fileprivate func checkInvariants(after machine: Int) {
        for (kind, violation) in invariants where world.simulator.ending == nil {
            guard let message = violation() else { continue }
            // The report shows the variables of the servers that the sentence names.
            let words: [Substring] = message.split { !$0.isLetter && !$0.isNumber && !"-_".contains($0) }
            let named: [Int] = world.names.numbers.filter { words.contains(world.names[$0][...]) }
            // A step that sends and saves nothing would have no line to mark.
            world.note("\(kind.rawValue) is detected", by: machine)
            world.fail(LabFailure(kind, nodes: ([machine] + named).uniqued(), message: message))
        }
    }
}

/// Checks a cluster's invariants after the starts and steps of one group.
final class InvariantObserver: LifecycleObserver, StepObserver {
    private let numbers: [Int]
    private weak var cluster: CustomCluster?

    init(of numbers: [Int], in cluster: CustomCluster) {
        self.numbers = numbers
        self.cluster = cluster
    }

    /// The run has ended. An invariant that captures the cluster would keep it alive.
    deinit { cluster?.invariants = [] }

    func serverDidStart(_ server: Int, isRestart: Bool) { cluster?.checkInvariants(after: numbers[server]) }
    func serverDidStep(_ server: Int, isIsolated: Bool) { cluster?.checkInvariants(after: numbers[server]) }
}
