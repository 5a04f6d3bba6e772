import Harness
import LabRPC

/// The messages among some machines, moved in rounds: all that was sent waits for the end of the round, and then
/// arrives, is lost, or is kept to come late.
///
/// So a link can be cut between any message and the next, however fast a solution is. Faults that are placed like this
/// find more than those that come at random times (Drăgoi et al., "Testing consensus implementations using
/// communication closure", OOPSLA 2020).
final class LockStep {
    /// There and back is well within the shortest time-out that a call may have.
    static let round = Duration.milliseconds(10)

    private let world: World
    private let rules: [MessageRule]
    private var late: [Message] = []

    /// From now on no message among these machines moves by itself.
    init(among machines: [Int], in world: World) {
        self.world = world
        let all = Set(machines)
        rules = [.requests(from: all, to: all), .replies(from: all, to: all)].map(world.messages.hold)
    }

    /// Lets one round pass.
    /// - Parameter fate: what becomes of a message that was sent in it: `delivered`, `held` to come late, or `lost`.
    func pass(_ fate: (Message) -> MessageFate) async throws {
        for message in rules.flatMap({ $0.takeHeld() }) { settle(message, fate(message)) }
        try await world.sleep(for: Self.round)
    }

    /// Decides anew about the messages that are late.
    func review(_ fate: (Message) -> MessageFate) {
        let messages = late
        late = []
        for message in messages { settle(message, fate(message)) }
    }

    /// Lets all messages go their way again, the late ones too.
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
