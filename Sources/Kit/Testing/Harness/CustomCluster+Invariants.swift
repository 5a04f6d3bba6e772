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
            let named: [Int] = machines(namedIn: message)
            // A step that sends and saves nothing would have no line to mark.
            world.note("\(kind.rawValue) is detected", by: machine)
            world.fail(LabFailure(kind, nodes: ([machine] + named).uniqued(), message: message))
        }
    }

    /// A name can be any text, so this looks for each one. The longest come first, because `S1.2` begins with `S1`.
    private func machines(namedIn sentence: String) -> [Int] {
        func isInWord(_ character: Character?) -> Bool { character.map { $0.isLetter || $0.isNumber } ?? false }
        var taken: [Range<String.Index>] = []
        let longestFirst: [Int] = world.names.numbers.sorted { world.names[$0].count > world.names[$1].count }
        return longestFirst.filter { machine in
            let mentions: [Range<String.Index>] = sentence.ranges(of: world.names[machine]).filter { range in
                !isInWord(sentence[..<range.lowerBound].last) && !isInWord(sentence[range.upperBound...].first)
                    && !taken.contains { $0.overlaps(range) }
            }
            taken += mentions
            return !mentions.isEmpty
        }.sorted()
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
    func serverDidStep(_ server: Int) { cluster?.checkInvariants(after: numbers[server]) }
}
