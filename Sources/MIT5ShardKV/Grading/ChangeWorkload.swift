import Adversary
import Harness
import LabRPC
import MIT2KVServerGrading
import MITKit

/// Drives the controllers in a randomized fault search. They make random configuration changes, and faults can hit them
/// between any two messages.
final class ChangeWorkload<
    Store: VersionedServer, Server: ShardGroupServer, Controller: ShardMapController, Clerk: ShardedStoreClerk
>: MessageWatcher, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private enum Fault { case lostReplies, pause, isolation, crash }

    private let cluster: ShardedStoreCluster<Store, Server, Controller, Clerk>
    private let adversary: Adversary
    private let level: ControllerFaults
    private let keys: [String]
    /// The faults that this run enables.
    private let faults: [Fault]
    private var idle: [ControllerClient<Controller>]
    private var busy: [ControllerClient<Controller>] = []
    /// The probability that a controller's request to a group is held back and delivered late.
    private let lateness: Double
    private var lateRequests: [Message] = []
    /// The rule that drops the latest of `lateRequests`. It ends when the next message is sent.
    private var loss: MessageRule?

    private var dice: Dice { adversary.dice }
    private var world: World { cluster.world }

    /// - Parameter keys: the keys that clients use, the most frequent first.
    init(
        in cluster: ShardedStoreCluster<Store, Server, Controller, Clerk>, for adversary: Adversary,
        with level: ControllerFaults, keys: [String]
    ) {
        self.cluster = cluster
        self.adversary = adversary
        self.level = level
        self.keys = keys
        let failures: [Fault] = level == .messages ? [] : [.pause, .isolation, .crash, .crash]
        faults = adversary.dice.some(of: [.lostReplies] + failures, 0.6)
        lateness = adversary.dice.pick(0, 0.1, 0.4)
        idle = [cluster.controller]
    }

    /// Makes changes at random times, besides those that the adversary asks for.
    func begin() {
        world.messages.add(self)
        let longest: Int = dice.pick(300, 1000, 4000)
        cluster.inBackground { [self] in
            for _ in 0..<20 where !adversary.isOver {
                change()
                try await world.sleep(for: dice.milliseconds(in: 20...longest))
            }
        }
    }

    /// Starts a change if there is room for another controller. Competing controllers may begin at the same instant.
    func change() {
        deliverLateRequests(0.1)
        for _ in 0..<(level == .rivals ? dice.pick(1, 2, 2, 3) : 1) { startController() }
    }

    /// Waits for all controllers after the faults have ended. New controllers complete any unfinished changes.
    func finish() async throws {
        repeat {
            if level > .messages { try await cluster.makeController().initController() }
        } while try await !world.wait(within: .seconds(2), until: { busy.isEmpty })
    }

    /// - Parameter isSuccessor: whether it must be a new controller.
    private func startController(isSuccessor: Bool = false) {
        guard !adversary.isOver, busy.count < (level == .rivals ? 4 : 1), !world.leavesOut("changes") else { return }
        if isSuccessor || level == .rivals && dice.chance(0.3) { idle.popLast()?.crash() }
        let isNew: Bool = isSuccessor || idle.isEmpty
        let controller: ControllerClient<Controller> = isNew ? cluster.makeController() : idle.removeLast()
        busy.append(controller)
        cluster.inBackground { [self] in
            if isNew {
                scheduleFault(for: controller)
                try await controller.initController()
            }
            for _ in 0..<dice.pick(1, 1, 2, 3) where !adversary.isOver {
                scheduleFault(for: controller)
                // Even a controller that has crashed still competes, since its put may still be on its way.
                try await cluster.change(by: controller, hasRivals: level > .messages, to: successor)
                if !lateRequests.isEmpty, dice.chance(0.5) { try await probe() }
            }
            busy.removeAll { $0 === controller }
            idle.append(controller)
        }
    }

    /// Lets a group join or leave, or moves only the shard of a key that clients use.
    private func successor(of config: ShardMap) -> ShardMap {
        let shard: Int = ShardMap.shard(of: dice.pick(keys[0], dice.pick(from: keys) ?? keys[0]))
        let group: Int = dice.pick(from: (1...cluster.groups.count).filter { $0 != config.shards[shard] }) ?? 1
        if dice.chance(0.2) {
            let isMember: Bool = config.groups[group] != nil
            return isMember ? config.leaving(group) : config.joining(group, servers: cluster[group].names)
        }
        var next: ShardMap = config
        next.number += 1
        next.shards[shard] = group
        next.groups[group] = cluster[group].names
        return next
    }

    // MARK: - Faults

    /// Plans a fault for some moment in the controller's next few round trips.
    private func scheduleFault(for controller: ControllerClient<Controller>) {
        guard dice.chance(0.6), let fault = dice.pick(from: faults), !world.leavesOut("faults") else { return }
        world.after(world.faults.latency.upperBound * dice.number(in: 0...40) / 4) { [self] in
            guard !adversary.isOver, controller.call != nil else { return }
            inject(fault, into: controller)
        }
    }

    private func inject(_ fault: Fault, into controller: ControllerClient<Controller>) {
        let duration: Duration = dice.milliseconds(in: 50...dice.pick(300, 1500, 3000))
        switch fault {
        case .lostReplies, .isolation:
            cluster.setLinks(of: controller, areUp: false, onlyReplies: fault == .lostReplies)
            world.after(duration) { [self] in cluster.setLinks(of: controller, areUp: true) }
        case .pause:
            world.pause(controller.machineNumber, for: duration)
        case .crash:
            controller.crash()
            busy.removeAll { $0 === controller }
        }
        guard fault == .crash || level == .rivals && dice.chance(0.7) else { return }
        world.after(dice.milliseconds(in: 0...100)) { [self] in startController(isSuccessor: true) }
    }

    // MARK: - Late requests

    /// Saves some of the controllers' requests for late delivery. Their calls fail, as if the requests were lost.
    func messageDidLeave(_ message: Message) {
        loss?.end()
        guard !adversary.isOver, !message.isReply, busy.contains(where: { $0.machineNumber == message.sender }),
            dice.chance(message.receiver == cluster.storeMachine ? lateness / 4 : lateness)
        else { return }
        lateRequests.append(message.kept())
        loss = world.messages.drop(.requests(from: [message.sender], to: [message.receiver]))
    }

    func messageDidArrive(_ message: Message) {}

    /// Lets late requests arrive between a put and a get, which shows whether they have undone the put.
    private func probe() async throws {
        let client: VersionedSearchClient<Clerk> = cluster.makeClient().forSearch
        try await client.put(keys[0], world.names[client.machineNumber])
        deliverLateRequests(0.6)
        try await world.sleep(for: world.faults.latency.upperBound * 2)
        try await client.get(keys[0])
    }

    /// Delivers a share of the kept requests. Each arrives at most once, possibly many changes later.
    private func deliverLateRequests(_ share: Double) {
        lateRequests.removeAll { request in
            guard !adversary.isOver, dice.chance(share) else { return false }
            let sender = world.names[request.sender]
            let receiver = world.names[request.receiver]
            world.note("a late request from \(sender) to \(receiver) will arrive now", by: MachineNames.tester)
            request.repeatRequest()
            return true
        }
    }
}
