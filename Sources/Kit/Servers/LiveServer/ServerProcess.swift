import CLive
import Glibc
import LabKit
import LiveSupport

/// One real server: a lab's server and clerks, wired to a disk, to peers and to Redis clients.
final class ServerProcess {
    let loop: EventLoop
    private let disk: GroupCommit
    private let name: String
    private let grace: LeaderGrace
    private let stallWatch: StallWatch
    private let setup: Service.Setup
    /// Nil for a gateway.
    private let server: Service.Server?
    private var announcedTerm: Int?
    private var maxRaftState: Int

    init(_ service: Service, settings: ServerSettings, files: any FileLayer, loop: EventLoop) throws {
        self.loop = loop
        name = "S\(settings.id)"
        let journal = try Journal(in: files, owner: "\(name) of \(settings.clusterIdentity)")
        if journal.droppedBytes > 0 {
            Console.warn("\(name) dropped \(journal.droppedBytes) bytes of an unfinished write from its journal.")
        }
        disk = GroupCommit(journal)
        let transport = Transport(settings: settings, loop: loop, disk: disk)
        stallWatch = StallWatch(settings: settings, loop: loop, transport: transport)
        func makeSetup(disk: GroupCommit?) -> Service.Setup {
            let node = Node(platform: LivePlatform(settings: settings, loop: loop, transport: transport, disk: disk))
            let peers = settings.addresses.indices.map { Peer(from: node, to: $0, name: "S\($0)") }
            return Service.Setup(node: node, peers: peers, me: settings.id, options: settings.options)
        }
        grace = transport.grace
        setup = makeSetup(disk: disk)
        maxRaftState = setup.maxRaftState
        server = settings.gateway == nil ? service.makeServer(setup) : nil
        let clerks = ClerkPool(loop: loop, timeout: settings.timeout) { service.makeClient(makeSetup(disk: nil)) }
        let status = server?.status ?? { ("gateway", 0, 0) }
        let store = RedisStore(settings: settings, clerks: clerks, disk: disk, status: status)
        let address = settings.gateway ?? settings.addresses[settings.id]
        loop.add(try Listener(on: address, loop: loop, transport: transport, store: store))
        loop.executor.start { [name, actor = server?.actor] _ in
            do { try await actor?.run() } catch { Console.stop("\(name) stops: run() threw \(error).") }
        }
    }

    /// Runs one iteration of the event loop, and syncs all of its saves to disk together.
    /// - Throws: if the disk fails. The process must end then.
    func turn(waitingAtMost longest: Duration = .seconds(60)) throws {
        loop.turn(waitingAtMost: disk.needsCommit ? .zero : longest)
        updateRole()
        updateMaxRaftState()
        guard disk.needsCommit else { return }
        try disk.commit()
        loop.finishWork()
    }

    private func updateRole() {
        guard let status = server?.status() else { return }
        stallWatch.update(status, disk: disk)
        grace.isFollower = status.role == "follower"
        guard status.role == "leader", status.term != announcedTerm else { return }
        announcedTerm = status.term
        disk.whenDurable { [name] in Console.print("\(name) is the leader of term \(status.term)") }
    }

    private func updateMaxRaftState() {
        let bytes = setup.maxRaftState
        guard bytes != maxRaftState, let actor = server?.actor as? any SnapshottingServer else { return }
        maxRaftState = bytes
        loop.executor.start { _ in await actor.setMaxRaftState(bytes) }
    }
}

extension Service {
    /// Runs one server until it is killed. There is no orderly shutdown: every start recovers as if from a crash.
    package func run() -> Never {
        guard let text = getenv(ServerSettings.variable),
            let settings = try? ServerSettings(encoded: String(cString: text))
        else { Console.stop("this program is started by labs serve. Run labs help serve.") }
        if let supervisor = settings.supervisor, quorum_end_with_parent(supervisor) != 0 { exit(0) }
        // With these signals ignored, a broken pipe or an oversized file causes a write error.
        signal(SIGPIPE, SIG_IGN)
        signal(SIGXFSZ, SIG_IGN)
        do {
            let loop = EventLoop()
            loop.executor.replaceGlobalExecutor()
            let files = try DataDirectory(settings.dataDirectory, isFirstStart: settings.isFirstStart)
            let process = try ServerProcess(self, settings: settings, files: files, loop: loop)
            while true { try process.turn() }
        } catch {
            Console.stop("S\(settings.id) stops: \(error)")
        }
    }
}
