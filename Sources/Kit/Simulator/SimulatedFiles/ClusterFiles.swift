import SimulatedWorld

/// The files of all machines of a run, and their faults.
final class ClusterFiles: FileSimulation {
    /// The range of a sync's duration.
    static let syncTime: ClosedRange<Duration> = .microseconds(100) ... .milliseconds(20)

    private unowned let world: World
    private var directories: [Int: CachedDirectory] = [:]
    /// The rest of a crashed server's step must not trap, so it works on a copy. The key is the platform's `life`.
    private var copies: [Int: CachedDirectory] = [:]
    private var choices: ChoiceStream
    private var losses: ChoiceStream
    private var possibleLosses: [PowerLoss] = PowerLoss.allCases
    private var syncFailure: Double
    private var isSearching: Bool = false
    /// The latest random choice between a kill and a power loss. Machines that stop together share it.
    private var lastStop: (time: VirtualTime, cutsPower: Bool)?

    init(in world: World, syncFailure: Double) {
        self.world = world
        self.syncFailure = syncFailure
        choices = world.stream(for: "files")
        losses = world.stream(for: "losses")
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
        .nanoseconds(choices.nanoseconds(in: Self.syncTime, about: ChoiceTopic("sync", machine)))
    }

    func drawSyncFailure(on machine: Int) -> Bool { choices.chance(syncFailure, about: ChoiceTopic("fails", machine)) }

    // MARK: - FileSimulation

    func fileSystem(of platform: SimulatedPlatform) -> any NodeFileSystem {
        MachineFiles(platform: platform, cluster: self)
    }

    func serverDidStop(on platform: SimulatedPlatform, byChance: Bool) {
        let machine: Int = platform.machine.number
        copies[platform.life] = self[platform]
        guard byChance || isSearching else { return }
        if lastStop?.time != world.now { lastStop = (world.now, choices.chance(0.6, about: ChoiceTopic("power"))) }
        if lastStop?.cutsPower == true { cutPower(of: machine) }
    }

    func cutPower(of machine: Int) {
        func choose(below bound: Int, _ word: String) -> Int {
            Int(losses.next(below: UInt64(bound), about: ChoiceTopic(word, machine)))
        }
        let loss: PowerLoss = possibleLosses[choose(below: possibleLosses.count, "loss")]
        let lost: [String] = directories[machine]?.losePower(taking: loss) { choose(below: $0, "part") } ?? []
        guard !lost.isEmpty else { return world.simulator.trace.record(.harmlessPowerLoss, subject: machine) }
        let shown: [String] = lost.prefix(6) + (lost.count > 6 ? ["\(lost.count - 6) more changes"] : [])
        let text: String = "loses power, and with it " + shown.joined(separator: "; ")
        world.simulator.trace.record(.powerLoss, subject: machine, text: text)
    }

    func diskWasReplaced(on machine: Int) { directories[machine] = nil }

    func searchWillBegin() {
        isSearching = true
        // The moments between a write and its sync are too short for the adversary's own crashes.
        world.nemesis.crashAfterSave = [0, 0.01, 0.04][Int(choices.next(below: 3, about: ChoiceTopic("crashes")))]
    }

    func crashPointWillStrike(_ point: CrashPoint) {
        // The runs of one sweep should lose different things. The run with a kill at this point loses nothing.
        losses = world.stream(for: "losses after crash point \(point.message) \(point.action.rawValue)")
        possibleLosses.removeAll { $0 == .nothing }
    }

    func faultsDidEnd() {
        isSearching = false
        syncFailure = 0
    }
}

extension SimulatedPlatform {
    /// False after a crash, and for a server's hidden copy.
    var hasEffects: Bool { machine.isRunning && !isTrial }
}
