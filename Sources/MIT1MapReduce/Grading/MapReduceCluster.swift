@_exported import Harness
@_exported import MITKit

/// The job and the number of workers that a test chooses.
package struct MapReduceSetup: Sendable {
    let application: JobApplication
    let workers: Int
    var inputCount: Int = 8
    var reduceCount: Int = 10
}

/// Runs a worker, and notices when it exits. The kit itself does nothing when a `run()` returns.
private actor WorkerProcess<Worker: MapReduceWorker>: LabActor {
    nonisolated let node: Node
    private let worker: Worker
    private let didExit: @Sendable ((any Error)?) -> Void

    init(_ worker: Worker, on node: Node, didExit: @escaping @Sendable ((any Error)?) -> Void) {
        self.worker = worker
        self.node = node
        self.didExit = didExit
    }

    func run() async throws {
        do { try await worker.run() } catch is CancellationError {} catch { return didExit(error) }
        didExit(nil)
    }
}

/// One job: its coordinator, its workers, and the files that they share.
public final class MapReduceCluster<Coordinator: MapReduceCoordinator, Worker: MapReduceWorker>: @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    /// The run: its clock, its random numbers and its network.
    public let world: World
    let job: Job
    let calls: ApplicationCalls = ApplicationCalls()
    let faults: WorkerFaults
    let monitor: OutputMonitor
    /// When `isDone()` first returned true.
    private(set) var doneTime: VirtualTime?
    private let files: SimulatedFiles
    private let workerCount: Int

    /// The coordinator, and then the workers. Their names share a prefix, so that a timeline shows them as one expanded
    /// group.
    private lazy var group: ReplicaGroup<any LabActor> = ReplicaGroup(
        names: ["MR.C"] + (0..<workerCount).map { "MR.W\($0)" }, world: world, life: { $0 },
        make: { [unowned self] node, peers, me, platform in
            let files: SharedFileSystem = SharedFileSystem(FileAccess(to: files, from: platform, faults: faults))
            if me == 0 {
                return Coordinator(
                    node: node, inputs: job.inputs.map(\.name), reduceCount: job.outputs.count, files: files)
            }
            let functions: ApplicationAccess = .init(to: job.application, calls: calls, from: platform, faults: faults)
            let worker: Worker = Worker(
                node: node, coordinator: peers[0], files: files, application: MapReduceApplication(functions))
            return WorkerProcess(worker, on: node) { [weak self] in self?.workerDidEnd(on: platform, throwing: $0) }
        })

    package init(_ setup: MapReduceSetup, in world: World) {
        self.world = world
        workerCount = setup.workers
        job = Job(setup.application, inputCount: setup.inputCount, reduceCount: setup.reduceCount, seed: world.seed)
        files = SimulatedFiles(job.inputs)
        faults = WorkerFaults(in: world)
        monitor = OutputMonitor(of: job, files: files, calls: calls, in: world)
        group.observeSteps(by: self)
        faults.workers = Array(group.numbers.dropFirst())
        faults.crash = { [unowned self] in group.crash($0 - coordinatorMachine, for: $1) }
    }

    var coordinatorMachine: Int { group.numbers[0] }

    /// Asks the coordinator whether the job is done. As at MIT, the coordinator exits a second after it first says so.
    func pollCoordinator() {
        guard doneTime == nil, let running = group.running[0], let coordinator = running.replica as? Coordinator,
            world.visit(coordinator, on: running.platform, { $0.isDone() })
        else { return }
        doneTime = world.now
        world.note("isDone() returns true", by: coordinatorMachine)
        monitor.coordinatorIsDone(on: coordinatorMachine)
        world.after(.seconds(1)) { [self] in
            world.note("exits, which shows as a crash", by: coordinatorMachine)
            group.crash(0)
        }
    }

    private func workerDidEnd(on platform: SimulatedPlatform, throwing error: (any Error)?) {
        // A crash can also make `run()` return, because its calls fail. That does not count as an exit.
        guard platform.machine.isRunning else { return }
        if let error {
            // The kit's usual advice is to catch the error, which would hide a damaged file.
            return world.fail(
                LabFailure(
                    .runThrew, nodes: [platform.machine.number],
                    message: "\(platform.name)'s run() threw an error: \(error).",
                    question: """
                        If a file is missing or cannot be decoded, catching the error only hides the cause. Can a \
                        worker read a file that is partly written, or that two workers write at once? Does each write \
                        to a temporary file of its own, and then rename it? Can a reduce task run before its input \
                        files exist, or after they are removed?
                        """
                ).about(files.names(of: files.lastNeeded[platform.machine.number])))
        }
        platform.log("exits")
        // A pause stops the worker's other tasks, without showing a crash on the timeline.
        platform.machine.pause(for: .seconds(3600))
        faults.workers.removeAll { $0 == platform.machine.number }
        monitor.workerDidExit(on: platform.machine.number)
    }
}

extension MapReduceCluster: StepObserver {
    package func serverDidStep(_ server: Int) { if server == 0 { pollCoordinator() } }
}

extension MapReduceCluster: Cluster {
    package static var rubric: Rubric { .mapReduce }
    package static var hasOwnService: Bool { true }

    /// As at MIT, the workers start a second after the coordinator.
    package func start() {
        group.start(0)
        world.after(.seconds(1)) { [self] in (1...workerCount).forEach(group.start) }
    }

    /// Lets slow workers finish, because they could still damage the output.
    package func recover() async throws { try await waitForWorkers() }

    package var figures: Figures {
        Figures(
            servers: 1 + workerCount, commits: job.outputs.count { files.named[$0] != nil },
            paper: "the MapReduce paper", parts: [.mapReduce], begun: calls.maps.isEmpty ? [] : [.mapReduce])
    }
}
