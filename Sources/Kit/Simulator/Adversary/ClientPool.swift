import SimulatedWorld
import Simulation

/// The clients of a search. The adversary decides when each makes a request, and which servers it can reach.
package final class ClientPool<Client: Sendable>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let adversary: Adversary
    private let size: Int
    /// No request makes a client beyond this number, however urgent it is.
    package var limit: Int = .max
    private let make: () -> Client
    private let machine: (Client) -> Int
    private var idle: [Client] = []
    /// The clients with an operation, by its number.
    private var busy: [(operation: Int, client: Client)] = []
    private var operations: Int = 0

    /// - Parameters:
    ///   - size: the most clients. Each is made when it is first needed.
    ///   - machine: the number of a client's machine.
    package init(
        of size: Int, for adversary: Adversary, make: @escaping () -> Client, machine: @escaping (Client) -> Int
    ) {
        self.size = size
        self.adversary = adversary
        self.make = make
        self.machine = machine
    }

    /// Starts an operation in the background, unless all clients are busy. A failure that it throws ends the run.
    /// - Parameters:
    ///   - server: the machine that should get the request.
    ///   - isUrgent: whether a few clients beyond the pool's size may be made for it.
    package func start(
        at server: Int?, isUrgent: Bool = false, _ operation: @escaping @Sendable (Client) async throws -> Void
    ) {
        let dice = adversary.dice
        let world = adversary.world
        let count = idle.count + busy.count
        guard isUrgent || busy.count < 6 else { return }
        if count < limit,
            idle.isEmpty ? count < size + (isUrgent ? 6 : 0) : count < size && dice.chance(size > 100 ? 0.9 : 0.5)
        {
            idle.insert(make(), at: 0)
        }
        guard !idle.isEmpty else { return }
        let client = idle.remove(at: dice.chance(0.5) ? idle.count - 1 : 0)
        operations += 1
        busy.append((operations, client))
        adversary.client(machine(client), willAsk: server)
        world.spawn { [number = operations] in
            do {
                try await operation(client)
            } catch let failure as LabFailure {
                if !world.ignores(failure) { return world.fail(failure) }
            } catch {
                return
            }
            if let client = self.end(number) { self.idle.append(client) }
        }
    }

    /// Replaces a client with a restarted one.
    /// - Parameter interrupts: whether the client may be in the middle of an operation.
    package func restartOne(interrupts: Bool, by restart: (Client) -> Client) {
        if interrupts, let entry = adversary.dice.pick(from: busy), let client = end(entry.operation) {
            idle.append(restart(client))
        } else if let client = idle.popLast() {
            idle.append(restart(client))
        }
    }

    /// Waits for all operations. If one never returns, the test reaches its time limit, and the cluster explains why.
    package func finish() async throws {
        while !busy.isEmpty { try await adversary.world.sleep(for: .milliseconds(40)) }
    }

    private func end(_ operation: Int) -> Client? {
        guard let index = busy.firstIndex(where: { $0.operation == operation }) else { return nil }
        let client = busy.remove(at: index).client
        adversary.busyClients.removeAll { $0 == machine(client) }
        adversary.wake(machine(client))
        adversary.attempts[machine(client)] = nil
        return client
    }
}

extension Adversary {
    /// A server that may not know of the latest write: a deposed leader if there is one. Nil after the faults.
    package func staleServer() -> Int? {
        isOver ? nil : dice.pick(from: Array(target.leaders.dropFirst())) ?? anyServer()
    }

    /// Steers a client to a server. It can reach only that server, that side of a partition, or a random subset.
    fileprivate func client(_ client: Int, willAsk server: Int?) {
        busyClients.append(client)
        latestClient = client
        attempts[client] = 0
        messages.detours[client] = nil
        guard let server, let target = targets.first(where: { $0.contains(server) }) else { return }
        let others = target.others(than: server)
        let separated = others.filter { messages.isBlocked(server, $0, false) || messages.isBlocked($0, server, true) }
        let isFree = dice.chance(model.clientsBroadcast ? 0.6 : 0.1)
        let losesReplies = dice.chance(swarm.losingReplies)
        messages.detours[client] = MessageFaults.Detour(
            avoided: isFree ? [] : dice.pick(separated, separated, others, separated + dice.some(of: others, 0.5)),
            losesReplies: losesReplies, end: world.now + dice.milliseconds(in: 50...400))
        if losesReplies || !separated.isEmpty, dice.chance(0.4) { setPatient(true, client) }
    }
}
