import SimulatedWorld

/// The files of all machines of a run, and their faults.
final class ClusterFiles: FileSimulation {
    /// The range of a sync's duration.
    static let syncTime: ClosedRange<Duration> = .microseconds(100) ... .milliseconds(20)

    private unowned let world: World
    private var directories: [Int: CachedDirectory] = [:]
    private var choices: ChoiceStream
    /// Its purpose names the crash point, so that the runs of one sweep lose different things.
    private var losses: ChoiceStream
    private var syncFailure: Double
    private var isSearching: Bool = false
    /// The latest random choice between a kill and a power loss. Machines that stop together share it.
    private var lastStop: (time: VirtualTime, cutsPower: Bool)?

    init(in world: World, syncFailure: Double) {
        self.world = world
        self.syncFailure = syncFailure
        choices = world.stream(for: "files")
        losses = world.stream(for: "losses" + (world.crashPoint.map { " \($0.seed(from: 0))" } ?? ""))
    }

    subscript(machine: Int) -> CachedDirectory {
        get { directories[machine, default: CachedDirectory()] }
        // A copy would make every append as slow as its file is long.
        _modify { yield &directories[machine, default: CachedDirectory()] }
    }

    func drawSyncTime(on machine: Int) -> Duration {
        .nanoseconds(choices.nanoseconds(in: Self.syncTime, about: ChoiceTopic("sync", machine)))
    }

    func drawSyncFailure(on machine: Int) -> Bool { choices.chance(syncFailure, about: ChoiceTopic("fails", machine)) }

    // MARK: - FileSimulation

    func fileSystem(of platform: SimulatedPlatform) -> any NodeFileSystem {
        MachineFiles(platform: platform, cluster: self)
    }

    func serverDidStop(on machine: Int, byChance: Bool) {
        guard byChance || isSearching else { return }
        if lastStop?.time != world.now { lastStop = (world.now, choices.chance(0.6, about: ChoiceTopic("power"))) }
        if lastStop?.cutsPower == true { cutPower(of: machine) }
    }

    func cutPower(of machine: Int) {
        func choose(below bound: Int, _ word: String) -> Int {
            Int(losses.next(below: UInt64(bound), about: ChoiceTopic(word, machine)))
        }
        // A sweep tries a kill at the same points, which loses nothing.
        let options: ArraySlice<PowerLoss> = PowerLoss.allCases.dropFirst(world.crashPoint == nil ? 0 : 1)
        let loss: PowerLoss = options[options.startIndex + choose(below: options.count, "loss")]
        let lost: [String] = self[machine].losePower(taking: loss) { choose(below: $0, "part") }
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

    func faultsDidEnd() {
        isSearching = false
        syncFailure = 0
    }
}

extension World {
    /// Lets the nodes use `node.files`. Call it before any server starts.
    /// - Parameter syncFailure: the probability that the sync of a file fails.
    public func allowFiles(syncFailure: Double = 0) {
        guard accepts((0...1).contains(syncFailure), "\(syncFailure) is not a probability from 0 to 1."),
            accepts(files == nil, "call it only once.")
        else { return }
        files = ClusterFiles(in: self, syncFailure: syncFailure)
    }
}

extension ReplicaGroup {
    /// Crashes a server, if it is running, and lets its files lose what was not synced.
    public func cutPower(_ server: Int) {
        guard has(server) else { return }
        crash(server)
        // Shrinking can leave the crash out.
        if !isRunning(server) { world.files?.cutPower(of: numbers[server]) }
    }

    /// Cuts the power of every server at the same instant.
    public func cutPowerToAll() {
        for server in 0..<size { cutPower(server) }
    }
}
