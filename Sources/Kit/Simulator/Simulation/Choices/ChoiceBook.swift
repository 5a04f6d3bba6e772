/// Makes the random choices of one run according to a plan, and records them. Using the recorded choices as a script
/// reproduces the run.
///
/// Shrinking and searching work as in property-based testing (MacIver and Donaldson, "Test-Case Reduction via Test-Case
/// Generation", 2020): they change the values that a test draws, and never the test's code.
public final class ChoiceBook: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// Identifies a sequence of choices that is numbered independently of the others.
    public struct Name: Hashable, Sendable {
        /// The purpose of the stream.
        public let purpose: String
        /// The topic within that stream.
        public let topic: ChoiceTopic
        /// Among how many things, where nobody said what it is about.
        let bound: UInt64

        /// The name of their list in a script.
        var text: String {
            let words = [purpose, topic.word].filter { !$0.isEmpty }
            let numbers = [topic.first, topic.second].compactMap { $0.map { "\($0)" } }
            return (words + numbers + (bound == 0 ? [] : ["of \(bound)"])).joined(separator: " ")
        }
    }

    /// All choices about one thing.
    private final class List {
        let given: [UInt64]
        var taken: [UInt64] = []
        var count = 0
        /// What lab code draws if nothing is said about it.
        var usual: SeededGenerator

        init(given: [UInt64], usual: SeededGenerator) {
            (self.given, self.usual) = (given, usual)
        }

        func next() -> UInt64 {
            defer { count += 1 }
            return count < given.count ? given[count] : 0
        }
    }

    private let seed: UInt64
    private let plan: ChoicePlan
    private let isKept: Bool
    private var lists: [Name: List] = [:]
    /// What was chosen in the latest steps in which something was, the last of them last.
    private var latest: [(step: Int, name: Name)] = []
    /// Whether timers were put off.
    private var isLate = false
    /// Which messages are lost when the run goes another way.
    private var losses: SeededGenerator
    /// The actions that a smaller run could omit, keyed by the names of their lists.
    public private(set) var spare: [String: Spare] = [:]
    /// The run that it is for, once there is one.
    weak var simulator: Simulator?
    /// The last step of the run, once it has ended. The clean-up of its tasks is not counted.
    public private(set) var lastStep: Int?
    /// False once a player has taken over from the test, because a script must not omit the player's actions.
    package var allowsOmissions: Bool = true

    /// - Parameters:
    ///   - seed: the run's seed.
    ///   - plan: the source of the choices.
    ///   - isKept: whether to record the choices for `script`.
    public init(seed: UInt64, plan: ChoicePlan, isKept: Bool) {
        (self.seed, self.plan, self.isKept) = (seed, plan, isKept)
        losses = SeededGenerator(seed: plan.turn?.seed ?? 0, purpose: "losses")
    }

    /// The choices that were made.
    public var script: ChoiceScript {
        var script = ChoiceScript()
        for (name, list) in lists { script[name.text] = list.taken }
        return script
    }

    /// Returns the names of the choices made in a step. Only recent steps are kept.
    public func names(ofStep step: Int) -> [Name] { latest.filter { $0.step == step }.map(\.name) }

    func runDidEnd() { lastStep = simulator?.steps }

    /// What choices are drawn from now, if that isn't the run's seed any more.
    var seedOfRest: UInt64? {
        guard let turn = plan.turn, simulator?.steps ?? 0 >= turn.step else { return nil }
        return turn.seed
    }

    /// How late timers are, when the run goes another way; nil at all other times.
    func takeLateness() -> Lateness? {
        guard !isLate, let turn = plan.turn, turn.lateness > 0, seedOfRest != nil else { return nil }
        isLate = true
        return Lateness(most: turn.lateness, generator: SeededGenerator(seed: turn.seed, purpose: "lateness"))
    }

    /// Whether a message that arrives now is lost, because the run goes another way.
    package func losesArrival() -> Bool {
        guard let turn = plan.turn, turn.loss > 0, lastStep == nil, seedOfRest != nil else { return false }
        return losses.chance(turn.loss)
    }

    /// How much less a test does of something than it says. That is no choice of a seed, which never says so, but a
    /// failure may not need all of it: a script can leave it out, whatever else is drawn anew.
    /// - Parameters:
    ///   - thing: what it is, in a word.
    ///   - most: all of it that can be left out.
    /// - Returns: from 0, nothing less, to `most`.
    package func omission(of thing: String, atMost most: UInt64) -> UInt64 {
        guard isKept || plan.script != nil, most > 0, lastStep == nil, allowsOmissions else { return 0 }
        let name = Name(purpose: Spare.purpose, topic: ChoiceTopic(thing), bound: 0)
        let list = lists[name] ?? List(given: plan.script?[name.text] ?? [], usual: losses)
        lists[name] = list
        let choice = min(list.next(), most)
        if isKept {
            list.taken.append(choice)
            spare[name.text] = Spare(count: list.count, most: most)
        }
        return choice
    }

    /// What is given for the next choice of a list; nil if the choice is free.
    private func given(_ list: List) -> UInt64? {
        guard plan.script != nil, seedOfRest == nil else { return nil }
        return list.next()
    }

    /// - Parameter drawn: what the seed says.
    func decide(_ drawn: UInt64, below bound: UInt64, for purpose: String, about topic: ChoiceTopic) -> UInt64 {
        guard bound > 1, lastStep == nil else { return 0 }
        let list = takeList(Name(purpose: purpose, topic: topic, bound: topic == .unnamed ? bound : 0))
        let choice = given(list).map { min($0, bound - 1) } ?? drawn
        if isKept { list.taken.append(choice) }
        return choice
    }

    /// - Parameter drawn: what the seed says.
    func anyNumber(for purpose: String, drawn: UInt64) -> UInt64 {
        guard lastStep == nil else { return drawn }
        let list = takeList(Name(purpose: purpose, topic: .unnamed, bound: 0))
        let usual = list.usual.next()
        let choice = given(list).map { usual &+ $0 } ?? drawn
        if isKept { list.taken.append(choice &- usual) }
        return choice
    }

    /// The list that the next choice belongs to.
    private func takeList(_ name: Name) -> List {
        let step = simulator?.steps ?? 0
        if let first = latest.first, first.step + 1 < step { latest.removeAll { $0.step + 1 < step } }
        latest.append((step, name))
        if let list = lists[name] { return list }
        let list = List(
            given: plan.script?[name.text] ?? [], usual: SeededGenerator(seed: seed, purpose: name.purpose))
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
    public init(count: Int, most: UInt64) { (self.count, self.most) = (count, most) }
}

/// How late each of the timers is that run at some moment.
struct Lateness {
    let most: UInt64
    var generator: SeededGenerator

    /// In nanoseconds. The test's own timers are never late: it measures with them.
    mutating func delay(of event: any Event) -> UInt64 {
        guard event.isTimer, let machine = event.machine, machine.number >= 0 else { return 0 }
        return generator.next(below: most)
    }
}
