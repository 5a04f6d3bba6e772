/// Makes the random choices of one run according to a plan, and records them. Using the recorded choices as a script
/// reproduces the run.
///
/// Shrinking and searching work as in property-based testing (MacIver and Donaldson, "Test-Case Reduction via Test-Case
/// Generation", 2020): they change the values that a test draws, and never the test's code.
public final class ChoiceBook: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// Identifies a sequence of choices that is numbered independently of the others.
    private struct Name: Hashable {
        /// The purpose of the stream.
        let purpose: String
        /// The topic within that stream.
        let topic: ChoiceTopic
        /// The number of alternatives, which distinguishes unnamed topics; 0 for a named topic.
        let bound: UInt64

        /// The name of this sequence's list in a script.
        @_optimize(none)
        var text: String {
            let words = [purpose, topic.word].filter { !$0.isEmpty }
            let numbers = [topic.first, topic.second].compactMap { $0.map { "\($0)" } }
            return (words + numbers + (bound == 0 ? [] : ["of \(bound)"])).joined(separator: " ")
        }
    }

    /// The scripted and the recorded choices of one topic.
    private final class List {
        let scripted: [UInt64]
        var taken: [UInt64] = []
        var count = 0
        /// Generates the numbers that lab code draws unless the script overrides them.
        var usual: SeededGenerator

        init(scripted: [UInt64], usual: SeededGenerator) {
            self.scripted = scripted
            self.usual = usual
        }

        func next() -> UInt64 {
            defer { count += 1 }
            return count < scripted.count ? scripted[count] : 0
        }
    }

    private let seed: UInt64
    private let plan: ChoicePlan
    private let isKept: Bool
    private var lists: [Name: List] = [:]
    /// Whether the pending timers have already been delayed at the divergence point.
    private var hasDelayedTimers = false
    /// Decides which additional messages are lost after the run diverges.
    private var losses: SeededGenerator
    /// The actions that a smaller run could omit, keyed by the names of their lists.
    public private(set) var spare: [String: Spare] = [:]
    /// The run's simulator; nil until it has been created.
    weak var simulator: Simulator?
    /// The last step of the run, once it has ended. The clean-up of its tasks is not counted.
    public private(set) var lastStep: Int?
    /// False once a `labs play` player has taken over from the test, because a script must not omit the player's
    /// actions.
    package var allowsOmissions: Bool = true

    /// - Parameters:
    ///   - seed: the run's seed.
    ///   - plan: the source of the choices.
    ///   - isKept: whether to record the choices for `script`.
    public init(seed: UInt64, plan: ChoicePlan, isKept: Bool) {
        self.seed = seed
        self.plan = plan
        self.isKept = isKept
        losses = SeededGenerator(seed: plan.turn?.seed ?? 0, purpose: "losses")
    }

    /// The choices that were made.
    @_optimize(none)
    public var script: ChoiceScript {
        var script = ChoiceScript()
        for (name, list) in lists { script[name.text] = list.taken }
        return script
    }

    /// How many of the script's faults and delays the run never came to. In a run that repeats, there are none.
    @_optimize(none)
    package var unusedChoices: Int {
        let counts: [String: Int] = Dictionary(lists.map { ($0.key.text, $0.value.count) }, uniquingKeysWith: max)
        return (plan.script?.lists ?? [:]).reduce(0) { sum, list in
            sum + list.value.dropFirst(counts[list.key] ?? 0).count { $0 != 0 }
        }
    }

    func runDidEnd() { lastStep = simulator?.steps }

    /// The seed for redrawn choices; nil until the run reaches the plan's divergence point.
    var divergenceSeed: UInt64? {
        guard let turn = plan.turn, simulator?.steps ?? 0 >= turn.step else { return nil }
        return turn.seed
    }

    /// Returns the delays for pending timers once, when the run diverges; nil at all other times.
    func takeTimerDelays() -> Lateness? {
        guard !hasDelayedTimers, let turn = plan.turn, turn.lateness > 0, divergenceSeed != nil else { return nil }
        hasDelayedTimers = true
        return Lateness(most: turn.lateness, generator: SeededGenerator(seed: turn.seed, purpose: "lateness"))
    }

    /// Whether to drop an arriving message because of the plan's additional loss after the run diverges.
    package func losesArrival() -> Bool {
        guard let turn = plan.turn, turn.loss > 0, lastStep == nil, divergenceSeed != nil else { return false }
        return losses.chance(turn.loss)
    }

    /// How much of a test's action to omit while shrinking. Only a script can omit actions, never a seed, and its
    /// omissions still apply after the run diverges.
    /// - Parameters:
    ///   - thing: a one-word name for the action.
    ///   - most: the largest amount that can be omitted.
    /// - Returns: the amount to omit, from 0 to `most`.
    package func omission(of thing: String, atMost most: UInt64) -> UInt64 {
        guard isKept || plan.script != nil, most > 0, lastStep == nil, allowsOmissions else { return 0 }
        let name = Name(purpose: Spare.purpose, topic: ChoiceTopic(thing), bound: 0)
        let list = lists[name] ?? List(scripted: plan.script?[name.text] ?? [], usual: losses)
        lists[name] = list
        let choice = min(list.next(), most)
        if isKept {
            list.taken.append(choice)
            spare[name.text] = Spare(count: list.count, most: most)
        }
        return choice
    }

    /// The next scripted choice of a list; nil if there is no script, or the run has diverged from it.
    private func scripted(_ list: List) -> UInt64? {
        guard plan.script != nil, divergenceSeed == nil else { return nil }
        return list.next()
    }

    /// Makes and records a bounded choice.
    /// - Parameter drawn: the generator's value, which applies unless the script overrides it.
    func decide(_ drawn: UInt64, below bound: UInt64, for purpose: String, about topic: ChoiceTopic) -> UInt64 {
        guard bound > 1, lastStep == nil else { return 0 }
        let list = takeList(Name(purpose: purpose, topic: topic, bound: topic == .unnamed ? bound : 0))
        let choice = scripted(list).map { min($0, bound - 1) } ?? drawn
        if isKept { list.taken.append(choice) }
        return choice
    }

    /// Makes an unbounded choice, and records it as an offset from the default value.
    /// - Parameter drawn: the generator's value, which applies unless the script overrides it.
    func anyNumber(for purpose: String, drawn: UInt64) -> UInt64 {
        guard lastStep == nil else { return drawn }
        let list = takeList(Name(purpose: purpose, topic: .unnamed, bound: 0))
        let usual = list.usual.next()
        let choice = scripted(list).map { usual &+ $0 } ?? drawn
        if isKept { list.taken.append(choice &- usual) }
        return choice
    }

    /// The list that the next choice belongs to.
    private func takeList(_ name: Name) -> List {
        if let list = lists[name] { return list }
        let list = List(
            scripted: plan.script?[name.text] ?? [], usual: SeededGenerator(seed: seed, purpose: name.purpose))
        lists[name] = list
        return list
    }
}

/// An action of a test that a smaller run could omit.
public struct Spare: Codable, Sendable, Equatable {
    /// The prefix of the names of these lists in a script.
    public static let purpose = "without"

    /// How many times the test performs the action.
    public let count: Int
    /// The largest amount that can be omitted each time.
    public let most: UInt64

    /// - Parameters:
    ///   - count: how many times the test performs the action.
    ///   - most: the largest amount that can be omitted each time.
    public init(count: Int, most: UInt64) {
        self.count = count
        self.most = most
    }
}

/// Random delays for the timers that are pending when a run diverges.
struct Lateness {
    let most: UInt64
    var generator: SeededGenerator

    /// The delay in nanoseconds. The test's own timers are never delayed, because it measures time with them.
    mutating func delay(of event: any Event) -> UInt64 {
        guard event.isTimer, let machine = event.machine, machine.number >= 0 else { return 0 }
        return generator.next(below: most)
    }
}
