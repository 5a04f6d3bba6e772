import Harness
import LabRPC

/// Delivers the messages among some machines in rounds. Each message is held until the round ends, and is then
/// delivered, lost or delayed.
///
/// This lets a test cut a link between any two messages, however fast a solution is. Faults that are placed like this
/// find more bugs than faults at random times (Drăgoi et al., "Testing consensus implementations using communication
/// closure", OOPSLA 2020).
final class LockStep {
    /// Short enough that a round trip fits well within the shortest allowed RPC timeout.
    static let round = Duration.milliseconds(10)

    private let world: World
    private let rules: [MessageRule]
    private var late: [Message] = []

    /// Starts holding all messages among these machines.
    init(among machines: [Int], in world: World) {
        self.world = world
        let all = Set(machines)
        rules = [.requests(from: all, to: all), .replies(from: all, to: all)].map(world.messages.hold)
    }

    /// Lets one round pass.
    /// - Parameter fate: decides whether each message of the round is `delivered`, `held` until later, or `lost`.
    func pass(_ fate: (Message) -> MessageFate) async throws {
        for message in rules.flatMap({ $0.takeHeld() }) { settle(message, fate(message)) }
        try await world.sleep(for: Self.round)
    }

    /// Decides again whether to deliver, hold or lose each delayed message.
    func review(_ fate: (Message) -> MessageFate) {
        let messages = late
        late = []
        for message in messages { settle(message, fate(message)) }
    }

    /// Delivers the delayed messages, and stops holding new ones.
    func end() {
        review { _ in .delivered }
        for rule in rules { rule.end() }
    }

    private func settle(_ message: Message, _ fate: MessageFate) {
        switch fate {
        case .held: late.append(message)
        case .lost: message.lose()
        default: message.release()
        }
    }
}
