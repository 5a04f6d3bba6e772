import Harness
import MITKit

// The steps with which MIT's tests delay controllers, replace them, and run several at once.
extension ShardedStoreCluster {
    /// Makes a change while a group that it needs is down. It must wait for the group, and then end promptly.
    package func changeWhileDown(_ group: Int, to successor: @escaping @Sendable (ShardMap) -> ShardMap) async throws {
        let limit: Duration = .seconds(2)
        world.enforces(limit, .changeIncomplete, citing: Rubric.changesWait)
        func failure(_ problem: String, _ question: String) -> LabFailure {
            // A change also queries, before and after `changeConfig`.
            let isInQuery: Bool = controller.call != nil && controller.call?.next == nil
            let method: String = isInQuery ? "query()" : "changeConfig"
            return LabFailure(
                .changeIncomplete, nodes: [controller.machineNumber] + self[group].numbers,
                message: "\(controller.name)'s \(method) \(problem). \(situation)", question: question
            ).citing(Rubric.changesWait)
        }
        self[group].crashAll()
        let change: Flag = inBackground { [self] in try await self.change(by: controller, to: successor) }
        if try await world.wait(within: limit, until: { change.isSet }) {
            throw failure(
                "returned while group \(group) was down, although shards move to or from that group",
                "Does the controller retry each step of a move until the group has executed it?")
        }
        start(group)
        guard try await world.wait(within: limit, until: { change.isSet }) else {
            throw failure(
                "had not returned 2 s after group \(group) was restarted",
                "Does the controller keep trying every server of the group, with short pauses that do not grow?")
        }
    }

    /// Cuts off a controller in the middle of a join or a leave, and lets a new one complete that change.
    /// - Parameter reconnects: whether the old controller is reconnected afterwards. Its call must then return.
    package func replaceController(reconnects: Bool, checking keys: StoredKeys<Clerk>?) async throws {
        let old: ControllerClient<Controller> = makeController()
        try await old.initController()
        let changes: Flag = inBackground { [self] in
            while !old.isReplaced {
                let group: Int = makeGroup()
                try await join(group, by: old)
                try await leave(group, by: old)
            }
        }
        try await world.sleep(for: .milliseconds(1000 + world.random(below: 400)))
        self[ShardMap.firstGroup].crashAll()
        let new: ControllerClient<Controller> = try await replace(
            old, waitingFor: ShardMap.firstGroup, after: .seconds(reconnects ? 1 : 0))
        let group: Int = groups.count
        if history.latest.groups[group] != nil { try await leave(group, by: new) }
        shutDown(group)
        if reconnects {
            setLinks(of: old, areUp: true)
            try await world.sleep(for: .milliseconds(100))
        }
        try await keys?.check()
        if reconnects { try await waitForReturn(of: old, changes) }
        old.crash()
        new.crash()
    }

    /// Waits for the call of a controller that was replaced and reconnected. MIT does not, so the `mit` profile only
    /// warns of a call that is slow to return.
    private func waitForReturn(of controller: ControllerClient<Controller>, _ hasReturned: Flag) async throws {
        let deadline = world.now + .seconds(5)
        while !hasReturned.isSet, world.now < deadline { try await world.sleep(for: .milliseconds(20)) }
        guard !hasReturned.isSet else { return }
        let slow: LabFailure = LabFailure(
            .changeIncomplete, nodes: [controller.machineNumber],
            message: "\(controller.name) was replaced, and its call had not returned 5 s after it was reconnected.",
            question: "Does a controller stop when another has completed its change?")
        // If the profile treats the delay as a failure, wait for the call until the test's time limit instead.
        do { try world.report(slow) } catch { try await finish([hasReturned]) }
    }

    /// Cuts off a controller whose change waits for a new group, and lets another complete that change. When the first
    /// is reconnected, its call must return.
    package func replaceControllerInJoin() async throws {
        let old = makeController()
        let group = makeGroup()
        try await old.initController()
        let join: Flag = inBackground { [self] in
            try await change(by: old) { $0.joining(group, servers: self[group].names) }
        }
        _ = try await replace(old, waitingFor: group, after: .seconds(2))
        setLinks(of: old, areUp: true)
        try await finish([join])
    }

    /// Cuts off a controller once it waits for a group that is down. After a pause, starts the group and a successor,
    /// which must complete the change.
    private func replace(
        _ old: ControllerClient<Controller>, waitingFor group: Int, after pause: Duration
    ) async throws -> ControllerClient<Controller> {
        // The successor can complete only a change that the old controller has had the time to record.
        let allowance: Duration = .seconds(3)
        world.enforces(allowance, .changeIncomplete, citing: Rubric.successorsComplete)
        // Allow one more change if the group is a member: it may have done its part of that change before it went down.
        let last: Int = history.latest.number + (history.latest.groups[group] == nil ? 0 : 1)
        var next: ShardMap?
        while next == nil {
            try await world.sleep(for: .milliseconds(50))
            if let call = old.call, world.now - call.since >= allowance { next = call.next }
            guard history.latest.number > last else { continue }
            throw LabFailure(
                .changeIncomplete, nodes: [old.machineNumber],
                message: "\(old.name) completed a change that needs group \(group) while it was down. \(situation)",
                question: "Does the controller retry each step of a move until the group has executed it?"
            ).citing(Rubric.changesWait)
        }
        old.isReplaced = true
        setLinks(of: old, areUp: false)
        try await world.sleep(for: pause)
        start(group)
        let new: ControllerClient<Controller> = makeController()
        try await new.initController()
        let current: ShardMap = try await new.query()
        if let next, current != next {
            throw LabFailure(
                .changeIncomplete, nodes: [new.machineNumber],
                message: """
                    \(old.name) was cut off after 3 s in changeConfig(to: \(next)). \(new.name)'s initController() has \
                    returned since, but its query returned \(current). \(situation)
                    """,
                question: """
                    Does changeConfig store the next configuration before it calls any group? Does initController() \
                    move that configuration's shards, and make it current?
                    """
            ).citing(Rubric.successorsComplete)
        }
        return new
    }

    /// Runs four concurrent tasks for two seconds. Each repeatedly creates a controller that adds a new group and then
    /// removes it.
    package func letControllersCompete() async throws {
        let end = world.now + .seconds(2)
        let tasks: [Flag] = (0..<4).map { _ in
            inBackground { [self] in
                while world.now < end { try await joinAndLeaveAmongRivals() }
            }
        }
        try await finish(tasks)
    }

    private func joinAndLeaveAmongRivals() async throws {
        let controller = makeController()
        let group = makeGroup()
        try await controller.initController()
        start(group)
        let joined: ShardMap = try await change(by: controller, hasRivals: true) {
            $0.joining(group, servers: self[group].names)
        }
        // A controller whose proposal lost also pauses, or the loop would create hundreds of groups.
        try await world.sleep(for: Self.pauseAfterChange)
        guard joined.groups[group] != nil else { return }
        let left: ShardMap = try await change(by: controller, hasRivals: true) { $0.leaving(group) }
        if left.groups[group] == nil { shutDown(group) }
        try await world.sleep(for: Self.pauseAfterChange)
    }

    /// Cuts or heals the links between a controller and all servers.
    /// - Parameter onlyReplies: whether its requests still arrive.
    func setLinks(of controller: ControllerClient<Controller>, areUp: Bool, onlyReplies: Bool = false) {
        for server in serverMachines {
            if !onlyReplies { world.network.setLink(from: controller.machineNumber, to: server, isUp: areUp) }
            world.network.setLink(from: server, to: controller.machineNumber, isUp: areUp)
        }
    }

    var serverMachines: [Int] { [storeMachine] + groups.flatMap(\.servers.numbers) }
}
