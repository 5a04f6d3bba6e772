import RunRecord

// Methods with which labs add events to a run's record. They act only if the run is recorded, and do not affect the
// digest.

extension World {
    /// Records that the test calls a server directly.
    /// - Parameter call: such as `change(to: S0, S1)`.
    /// - Returns: a function that records the answer; nil if the run is not recorded.
    package func recordCall(_ call: @autoclosure () -> String, on server: Int) -> (@Sendable (String?) -> Void)? {
        guard let recorder else { return nil }
        let operation = recorder.operationDidBegin(
            on: MachineNames.tester, [("op", .text(call())), ("at", .text(names[server]))])
        return { recorder.operationDidEnd(operation, on: MachineNames.tester, output: .optional($0)) }
    }
}

extension ReplicaGroup {
    /// Records a server's variables when it starts and after each of its steps.
    /// - Parameter variables: nil if the server is down.
    package func recordState(_ variables: @escaping (_ server: Int) -> [(name: String, value: RecordValue)]?) {
        guard let recorder = world.recorder else { return }
        let observer = StateObserver { [numbers] server in recorder.look(at: numbers[server], variables(server) ?? []) }
        observeLifecycle(by: observer)
        observeSteps(by: observer)
    }
}

private final class StateObserver: LifecycleObserver, StepObserver {
    private let record: (_ server: Int) -> Void

    init(_ record: @escaping (_ server: Int) -> Void) { self.record = record }

    func serverDidStart(_ server: Int, isRestart: Bool) { record(server) }
    func serverDidStep(_ server: Int) { record(server) }
}

/// Records a state that a server keeps for each of many keys, such as consensus instances, in the step that changes
/// it. A step can change a key that its message does not name.
package final class KeyedStateRecord<Key: Hashable, State: Equatable>: StepObserver, LifecycleObserver {
    private let recorder: Recorder
    private let numbers: [Int]
    private let disks: [SimulatedDisk]
    private let inspect: (_ server: Int, Key) -> State?
    private let variable: (Key, State) -> (name: String, value: RecordValue)
    /// Each server's keys, with the most recently used one last.
    private var keys: [[Key]]
    private var states: [[Key: State]]
    private var saves: [Int]

    /// Nil unless the run is recorded.
    /// - Parameter inspect: returns nil if the server is down.
    package init?<Replica>(
        of group: ReplicaGroup<Replica>, inspect: @escaping (_ server: Int, Key) -> State?,
        variable: @escaping (Key, State) -> (name: String, value: RecordValue)
    ) {
        guard let recorder = group.world.recorder else { return nil }
        self.recorder = recorder
        self.inspect = inspect
        self.variable = variable
        numbers = group.numbers
        disks = group.disks
        keys = numbers.map { _ in [] }
        states = numbers.map { _ in [:] }
        saves = numbers.map { _ in 0 }
        group.observeLifecycle(by: self)
        group.observeSteps(by: self)
    }

    /// Records a key's state now, and after later steps.
    package func look(at server: Int, _ key: Key) {
        if states[server][key] != nil, let index = keys[server].lastIndex(of: key) { keys[server].remove(at: index) }
        keys[server].append(key)
        record(key, of: server)
    }

    /// Inspecting every key after every step would take quadratic time, so only the recently used ones are inspected.
    package func serverDidStep(_ server: Int) {
        let count: Int = disks[server].saves == saves[server] ? 8 : 128
        saves[server] = disks[server].saves
        for key in keys[server].suffix(count) { record(key, of: server) }
    }

    package func serverDidCrash(_ server: Int) {
        keys[server] = []
        states[server] = [:]
    }

    private func record(_ key: Key, of server: Int) {
        guard let state = inspect(server, key), states[server].updateValue(state, forKey: key) != state else { return }
        recorder.look(at: numbers[server], [variable(key, state)])
    }
}
