import SimulatedWorld

/// A node's access to its files. It checks the arguments, records each change, and lets faults strike after it.
struct MachineFiles: NodeFileSystem {
    private static let largestSize: Int = 4 << 20
    private static let mostFiles: Int = 1000

    let platform: SimulatedPlatform
    let cluster: ClusterFiles

    private var machine: Int { platform.machine.number }
    private var world: World { platform.world }
    private var aim: CrashAim? { platform.hasEffects ? cluster.aim : nil }

    func list() -> [String] { cluster[platform].names }

    func read(_ name: String) -> [UInt8] {
        guard exists(name, toBe: "read") else { return [] }
        if platform.hasEffects {
            cluster.offerEviction(from: name, on: machine)
            cluster.didRead(name, on: machine)
        }
        return cluster[platform].read(name) ?? []
    }

    func append(_ bytes: [UInt8], to name: String) {
        guard accepts(name, size: (cluster[platform].read(name)?.count ?? 0) + bytes.count) else { return }
        let creation: String = creation(of: name)
        aim?.willChange(name, on: machine)
        cluster[platform].append(bytes, to: name, at: world.now)
        didChange(name, "appends \(counted(bytes: bytes.count)) to \(creation)")
    }

    func truncate(_ name: String, to size: Int) {
        guard accepts(name, size: size) else { return }
        let creation: String = creation(of: name)
        let cuts: Bool = size < cluster[platform].read(name)?.count ?? 0
        aim?.willChange(name, on: machine)
        cluster[platform].truncate(name, to: size, at: world.now)
        didChange(name, "truncates \(creation) to \(counted(bytes: size))", at: cuts ? .truncation : nil)
    }

    func rename(_ name: String, to newName: String) {
        guard exists(name, toBe: "renamed"), isValid(newName) else { return }
        aim?.willChange(newName, on: machine)
        cluster[platform].rename(name, to: newName)
        didChange(newName, "renames \(name) to \(newName)", at: .rename)
    }

    func remove(_ name: String) {
        guard exists(name, toBe: "removed") else { return }
        aim?.willChange(name, on: machine)
        cluster[platform].remove(name)
        didChange(name, "removes \(name)", at: .removal)
    }

    func sync(_ name: String, isolation: isolated (any Actor)?) async throws {
        guard exists(name, toBe: "synced"), let sync = cluster[platform].beginSync(of: name) else {
            throw CancellationError()
        }
        try await waitForSync(of: name, isolation: isolation)
        let hasFailed: Bool = cluster.drawSyncFailure(on: machine)
        cluster[platform].end(sync, hasFailed: hasFailed)
        record(hasFailed ? "fails to sync \(name)" : "has synced \(name)")
        guard hasFailed else { return }
        cluster.offerEviction(from: name, on: machine)
        throw NodeFiles.SyncError()
    }

    func syncDirectory(isolation: isolated (any Actor)?) async throws {
        let count: Int = cluster[platform].changeCount
        try await waitForSync(of: "its directory", isolation: isolation)
        cluster[platform].endSyncOfNames(upTo: count)
        record("has synced its directory")
    }

    // MARK: - Events and faults

    /// A fault strikes at the last moment, when the node has done as much as possible without the sync.
    private func waitForSync(of subject: String, isolation: isolated (any Actor)?) async throws {
        record("begins to sync \(subject)")
        let duration: Duration = platform.hasEffects ? cluster.drawSyncTime(on: machine) : .zero
        try await platform.waitForDisk(for: duration, isolation: isolation)
        offerCrash("while it syncs \(subject)")
        aim?.didUse(subject, on: machine, at: nil)
        guard platform.machine.isRunning else { throw CancellationError() }
    }

    private func didChange(_ name: String, _ words: String, at moment: CrashAim.Moment? = nil) {
        record(words)
        offerCrash("right after it \(words)")
        aim?.didUse(name, on: machine, at: moment)
    }

    private func offerCrash(_ moment: String) {
        if platform.hasEffects { world.fileCrashPoint?(machine, moment) }
        if platform.hasEffects { platform.disk.didUseFile?() }
    }

    private func record(_ words: String) {
        if platform.hasEffects { world.simulator.trace.record(.disk, subject: machine, text: words) }
    }

    private func creation(of name: String) -> String {
        cluster[platform].numbers[name] == nil ? "the new file \(name)" : name
    }

    // MARK: - Misuse

    private func exists(_ name: String, toBe action: String) -> Bool {
        require(
            cluster[platform].numbers[name] != nil,
            "\(platform.name) has no file \(oneLine(name)), so it cannot be \(action). Check node.files.list() first.")
    }

    private func isValid(_ name: String) -> Bool {
        require(
            (1...255).contains(name.utf8.count) && !name.utf8.contains { $0 == UInt8(ascii: "/") || $0 < 32 },
            "\(platform.name) cannot call a file \(oneLine(name)). Use 1 to 255 bytes, without a slash or a control "
                + "character.")
    }

    private func accepts(_ name: String, size: Int) -> Bool {
        isValid(name)
            && require(
                (0...Self.largestSize).contains(size),
                "\(platform.name)'s file \(oneLine(name)) would have \(size) bytes. Keep each file between 0 and "
                    + "\(Self.largestSize >> 20) MiB.")
            && require(
                cluster[platform].numbers.count < Self.mostFiles || cluster[platform].numbers[name] != nil,
                "\(platform.name) would have more than \(Self.mostFiles) files. Remove those that it no longer needs.")
    }

    private func require(_ condition: Bool, _ problem: @autoclosure () -> String) -> Bool {
        if !condition { platform.refuse(problem()) }
        return condition
    }
}
