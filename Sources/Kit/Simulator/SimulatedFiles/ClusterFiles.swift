import SimulatedWorld

/// The files of all machines of a run, and their faults.
final class ClusterFiles: FileSimulation {
    /// The range of a sync's duration.
    static let syncTime: ClosedRange<Duration> = .microseconds(100) ... .milliseconds(20)
    /// With `FileFault.slowSync`: the share of slow syncs, and the range of their duration.
    private static let slowSync: (share: Double, time: ClosedRange<Duration>) = (
        0.01, .milliseconds(20) ... .seconds(1)
    )

    /// Nil unless a search is crashing servers.
    private(set) var aim: CrashAim?
    let isSyncFailureChosen: Bool
    private let faults: [FileFault]
    private unowned let world: World
    private var directories: [Int: CachedDirectory] = [:]
    /// The rest of a crashed server's step must not trap, so it works on a copy. The key is the platform's `life`.
    private var copies: [Int: CachedDirectory] = [:]
    private var choices: ChoiceStream
    private var losses: ChoiceStream
    private var possibleLosses: [PowerLoss] = PowerLoss.allCases
    private var syncFailure: Double
    private var haveFaultsEnded: Bool = false
    /// The machines on which a sync has failed since the server started.
    private var failedSyncs: Set<Int> = []
    private var lossSentences: [Int: [String]] = [:]
    private var isSearching: Bool = false
    /// The latest random choice between a kill and a power loss. Machines that stop together share it.
    private var lastStop: (time: VirtualTime, cutsPower: Bool)?

    init(in world: World, syncFailure: Double, isSyncFailureChosen: Bool, faults: [FileFault]) {
        self.isSyncFailureChosen = isSyncFailureChosen
        self.faults = faults
        self.world = world
        self.syncFailure = syncFailure
        choices = world.stream(for: "files")
        losses = world.stream(for: "losses")
        for fault in faults { _ = world.mark(fault.situation) }
    }

    subscript(platform: SimulatedPlatform) -> CachedDirectory {
        get { copies[platform.life] ?? directories[platform.machine.number, default: CachedDirectory()] }
        // A setter would copy the file at every append.
        _modify {
            if platform.hasEffects {
                yield &directories[platform.machine.number, default: CachedDirectory()]
            } else {
                let original: CachedDirectory = directories[platform.machine.number, default: CachedDirectory()]
                yield &copies[platform.life, default: original]
            }
        }
    }

    func drawSyncTime(on machine: Int) -> Duration {
        if faults.contains(.slowSync), !haveFaultsEnded,
            choices.chance(Self.slowSync.share, about: ChoiceTopic("slow", machine))
        {
            world.mark(FileFault.slowSync.situation).reach()
            return .nanoseconds(choices.nanoseconds(in: Self.slowSync.time, about: ChoiceTopic("slow sync", machine)))
        }
        return .nanoseconds(choices.nanoseconds(in: Self.syncTime, about: ChoiceTopic("sync", machine)))
    }

    func drawSyncFailure(on machine: Int) -> Bool {
        let hasFailed: Bool = choices.chance(syncFailure, about: ChoiceTopic("fails", machine))
        if hasFailed { failedSyncs.insert(machine) }
        return hasFailed
    }

    // MARK: - Losses

    /// May drop the bytes of a file's failed syncs. Call it after such a sync, and before the file is read.
    func offerEviction(from name: String, on machine: Int) {
        guard faults.contains(.eviction), directories[machine]?.canEvict(from: name) == true,
            losses.chance(0.4, about: ChoiceTopic("evicts", machine))
        else { return }
        let shrinks: Bool = losses.chance(0.5, about: ChoiceTopic("shrinks", machine))
        let filler: Filler = drawFiller(on: machine)
        guard let lost = directories[machine]?.evict(from: name, shrinks: shrinks, filling: filler) else { return }
        world.mark(FileFault.eviction.situation).reach()
        recordLoss(on: machine, "the bytes of a failed sync: \(lost)")
    }

    /// Garbage matters only if the server reads it.
    func didRead(_ name: String, on machine: Int) {
        if directories[machine]?.hasGarbage(in: name) == true { world.mark(FileFault.garbage.situation).reach() }
    }

    private func drawFiller(on machine: Int) -> Filler {
        guard faults.contains(.garbage), losses.chance(0.7, about: ChoiceTopic("garbage", machine)) else {
            return .zeros
        }
        return .garbage(seed: losses.next(below: 1 << 16, about: ChoiceTopic("bytes", machine)))
    }

    private func recordLoss(on machine: Int, _ what: String) {
        world.simulator.trace.record(.powerLoss, subject: machine, text: "loses \(what)")
        lossSentences[machine, default: []].append("At \(world.now), \(world.names[machine]) lost \(what).")
    }

    // MARK: - FileSimulation

    func fileSystem(of platform: SimulatedPlatform) -> any NodeFileSystem {
        MachineFiles(platform: platform, cluster: self)
    }

    func serverDidStop(on platform: SimulatedPlatform, byChance: Bool) {
        let machine: Int = platform.machine.number
        copies[platform.life] = self[platform]
        failedSyncs.remove(machine)
        aim?.serverDidStop(on: machine)
        guard byChance || isSearching else { return }
        if lastStop?.time != world.now { lastStop = (world.now, choices.chance(0.6, about: ChoiceTopic("power"))) }
        if lastStop?.cutsPower == true { cutPower(of: machine) }
    }

    func cutPower(of machine: Int) {
        func choose(below bound: Int, _ word: String) -> Int {
            Int(losses.next(below: UInt64(bound), about: ChoiceTopic(word, machine)))
        }
        let loss: PowerLoss = possibleLosses[choose(below: possibleLosses.count, "loss")]
        let filler: Filler = drawFiller(on: machine)
        let lost: [String] =
            directories[machine]?.losePower(taking: loss, filling: filler) { choose(below: $0, "part") } ?? []
        guard !lost.isEmpty else { return world.simulator.trace.record(.harmlessPowerLoss, subject: machine) }
        let shown: [String] = lost.prefix(6) + (lost.count > 6 ? ["\(lost.count - 6) more changes"] : [])
        recordLoss(on: machine, "power, and with it " + shown.joined(separator: "; "))
    }

    func losses(of machine: Int) -> [String] { lossSentences[machine] ?? [] }

    func hasFailedSync(on machine: Int) -> Bool { failedSyncs.contains(machine) }

    func diskWasReplaced(on machine: Int) {
        directories[machine] = nil
        lossSentences[machine] = nil
    }

    func searchWillBegin() {
        isSearching = true
        // The moments between a write and its sync are too short for the adversary's own crashes.
        world.nemesis.crashAfterSave = [0, 0.01, 0.04][Int(choices.next(below: 3, about: ChoiceTopic("crashes")))]
        // Blind crashes at this rate would leave little for the aimed ones to interrupt.
        world.nemesis.crashAfterSave /= 4
        aim = CrashAim(in: world)
        world.nemesis.aimsAtReply = { [unowned self] machine, method in
            aim?.strikesAfterReply(on: machine, to: method, isDirty: directories[machine]?.isDirty == true) == true
        }
    }

    func crashPointWillStrike(_ point: CrashPoint) {
        // The runs of one sweep should lose different things. The run with a kill at this point loses nothing.
        losses = world.stream(for: "losses after crash point \(point.message) \(point.action.rawValue)")
        possibleLosses.removeAll { $0 == .nothing }
    }

    func faultsDidEnd() {
        isSearching = false
        haveFaultsEnded = true
        aim = nil
        syncFailure = 0
    }
}

extension FileFault {
    /// The mark that shows how often a test got the fault.
    fileprivate var situation: String {
        switch self {
        case .eviction: "the bytes of a failed sync vanish"
        case .garbage: "a server reads a file that contains garbage"
        case .slowSync: "a sync is slow"
        }
    }
}

extension SimulatedPlatform {
    /// False after a crash, and for a server's hidden copy.
    var hasEffects: Bool { machine.isRunning && !isTrial }
}
