import Adversary
import Harness
import LabKit

extension LabTestCase {
    /// Lets an adversary search for a schedule in which the replicas are unsafe, or do not recover when the faults end.
    /// - Parameters:
    ///   - master: the replica under test.
    ///   - steps: the budget for each seed.
    ///   - points: the points that the test earns if all its seeds pass.
    public func searchMasters<Master: MasterPeer>(
        _ master: Master.Type, steps: Int, points: Int, file: StaticString = #filePath, line: UInt = #line
    ) {
        let target = SearchTarget(MultiMasterCluster<Master>.self) { _ in
            .init()
        } attack: {
            try await $0.attack()
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}

extension MultiMasterCluster {
    private var writesAndReads: ProgressRequirement {
        ProgressRequirement(
            .notSettled, citing: "5B.9", lack: "a write and a read at each of them did not return",
            question: """
                After a timeout, does a replica ask the other one? Does it finish the open slots and holes of all \
                columns, including that of the replica that is cut off?
                """
        ) { [self] connected in
            let calls = connected.flatMap { [append("quorum ", to: "quorum", by: $0), read(by: $0)] }
            while !calls.allSatisfy(\.isOver) { try await pass(2) }
        }
    }

    /// Starts a read whose caller gives up. It must throw, unless the store is already safe to read.
    func read(by replica: Int, cancelledAfter patience: Duration) {
        guard let running = replicas.running[replica] else { return }
        let call = ClientCall(nil, by: replica, at: now)
        let master = running.replica
        running.platform.machine.spawn(on: master) {
            await withTaskGroup(of: Void.self) { group in
                group.addTask { try? await self.run(call, "x", master) }
                try? await master.node.clock.sleep(for: patience)
                group.cancelAll()
            }
        }
    }

    fileprivate func attack() async throws {
        let target = Target(replicas)
        let adversary = Adversary(against: [target], within: FaultModel(.service, clocks: .bounded(0.01)), in: world)
        let dice = adversary.dice
        let reads = dice.pick(0.1, 0.4)
        let retries = dice.pick(0, 0.2, 0.5)
        let repeatsValues = dice.chance(0.2)
        var writes: [ClientCall] = []
        var calls: [(call: ClientCall, machine: Machine?)] = []
        try await adversary.run(demanding: writesAndReads) { [unowned self] replica, kind in
            // Limit the pending calls, because a long backlog would only slow the recovery.
            calls.removeAll { $0.call.isOver || $0.machine?.isRunning != true }
            guard calls.count < 8 else { return }
            let machine = replicas.running[replica]?.platform.machine
            if kind == .any ? dice.chance(reads) : kind == .read {
                if dice.chance(0.3) {
                    return read(by: replica, cancelledAfter: dice.milliseconds(in: 1...40))
                }
                calls.append((read(by: replica), machine))
            } else if dice.chance(retries), let call = dice.pick(from: writes.suffix(4).filter { !$0.isOver }) {
                calls.append((ask(again: call, by: replica), machine))
            } else {
                let call = append(repeatsValues ? "." : "\(writes.count) ", by: replica)
                writes.append(call)
                calls.append((call, machine))
            }
        }
    }
}
