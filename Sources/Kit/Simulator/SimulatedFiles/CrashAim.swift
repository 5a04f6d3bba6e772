import SimulatedWorld

/// Crashes the servers of a search at the moments that storage code gets wrong, which random crashes seldom hit.
final class CrashAim {
    enum Moment: String, CaseIterable {
        case truncation, removal, rename
        /// Just before a change, if the same step has already made one or has ended a sync.
        case secondWrite
        /// After a reply, while the server has unsynced data.
        case reply
    }

    /// When a server that has been picked at some moment crashes.
    private enum Fuse {
        case atNextReply
        case afterFileEvents(Int)
    }

    private unowned let world: World
    private var choices: ChoiceStream
    private let moments: [Moment]
    private let eagerness: Double
    /// How often each moment has come, by its subject.
    private var counts: [String: Int] = [:]
    private var fuses: [Int: Fuse] = [:]
    /// The step and the file of each machine's latest change or sync.
    private var latest: [Int: (step: Int, file: String)] = [:]

    init(in world: World) {
        var choices: ChoiceStream = world.stream(for: "aim")
        moments = Moment.allCases.filter { _ in choices.chance(0.5, about: ChoiceTopic("moments")) }
        eagerness = [0.25, 0.5, 1][Int(choices.next(below: 3, about: ChoiceTopic("eagerness")))]
        self.choices = choices
        self.world = world
    }

    func willChange(_ file: String, on machine: Int) {
        guard let (step, earlier) = latest[machine], step == world.simulator.steps,
            picks(.secondWrite, of: "\(earlier)/\(file)", on: machine)
        else { return }
        strike(machine)
    }

    /// Call it after each change, and at the last moment of each sync.
    /// - Parameter moment: nil for an append or a sync.
    func didUse(_ file: String, on machine: Int, at moment: Moment?) {
        latest[machine] = (world.simulator.steps, file)
        if case .afterFileEvents(let count)? = fuses[machine] {
            if count > 1 { fuses[machine] = .afterFileEvents(count - 1) } else { strike(machine) }
        } else if let moment, fuses[machine] == nil, picks(moment, of: file, on: machine) {
            switch choices.next(below: 5, about: ChoiceTopic("when", machine)) {
            case 0: strike(machine)
            case 1, 2: fuses[machine] = .atNextReply
            default:
                let count: UInt64 = 1 + choices.next(below: 6, about: ChoiceTopic("events", machine))
                fuses[machine] = .afterFileEvents(Int(count))
            }
        }
    }

    func strikesAfterReply(on machine: Int, to method: any LabRPC.Method.Type, isDirty: @autoclosure () -> Bool)
        -> Bool
    {
        if case .atNextReply? = fuses[machine] { return true }
        return moments.contains(.reply) && isDirty() && picks(.reply, of: method.name, on: machine)
    }

    func serverDidStop(on machine: Int) {
        fuses[machine] = nil
        latest[machine] = nil
    }

    /// A moment gets less likely each time that it comes, so rare ones get about as many crashes as frequent ones.
    /// Names that differ only in their numbers, as those of a log's segments do, count as one.
    private func picks(_ moment: Moment, of subject: String, on machine: Int) -> Bool {
        // A server that is still being created cannot be crashed.
        guard moments.contains(moment), world.server(on: machine) != nil else { return false }
        let key: String = moment.rawValue + subject.filter { !$0.isNumber }
        counts[key, default: 0] += 1
        let probability: Double = eagerness / (1 + Double(counts[key, default: 0]))
        return choices.chance(probability, about: ChoiceTopic(moment.rawValue, machine))
    }

    /// During a search, a machine whose server stops may lose power too.
    private func strike(_ machine: Int) {
        world.setRunning(machine, false)
        world.after(world.nemesis.drawOutage()) { [world] in world.setRunning(machine, true) }
    }
}
