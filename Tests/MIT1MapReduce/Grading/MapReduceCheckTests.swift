import MITKit
import XCTest

@testable import Harness
@testable import HarnessCore
@testable import MIT1MapReduceGrading
@testable import SimulatedWorld

/// Each invariant of the lab can fail, and the file system behaves as the page says.
final class MapReduceCheckTests: XCTestCase {
    /// Runs a job whose only correct output is the line "a 1".
    private func run<Worker: MapReduceWorker>(_ worker: Worker.Type) -> LabFailure? {
        let setup = MapReduceSetup(application: .jobCount, workers: 1, inputCount: 1, reduceCount: 2)
        return Scenario(MapReduceCluster<DoneAtFive, Worker>.self, setup, timeLimit: .seconds(60)) {
            try await $0.finishJob()
            try await $0.expectWorkersToExit()
        }.run(seed: 1).failure
    }

    private func assert<S: Script>(_ script: S.Type, _ kind: LabFailure.Kind, says words: String, line: UInt = #line) {
        guard let failure = run(Scripted<S>.self) else { return XCTFail("the run passed", line: line) }
        XCTAssertEqual(failure.kind, kind, failure.message, line: line)
        XCTAssert(failure.message.contains(words), failure.message, line: line)
    }

    func testTheOutputMayBeInAnyOutputFile() {
        enum Correct: Script { static let writes = [(1, "mr-out-1", "a 1"), (1, "mr-out-0.tmp", "b"), (9, "c", "")] }
        XCTAssertNil(run(Scripted<Correct>.self))
    }

    func testWrongOutputLineIsDetected() {
        enum Wrong: Script { static let writes = [(1, "mr-out-0", "a 2\n"), (9, "c", "")] }
        assert(Wrong.self, .wrongOutput, says: #"the line "a 2" instead of "a 1""#)
    }

    func testDuplicateOutputLineIsDetected() {
        enum Twice: Script { static let writes = [(1, "mr-out-0", "a 1\n"), (1, "mr-out-1", "a 1\n"), (9, "c", "")] }
        assert(Twice.self, .wrongOutput, says: "in 'mr-out-0', and again in 'mr-out-1'")
    }

    func testWorkerExitBeforeOutputIsCompleteIsDetected() {
        enum Early: Script { static let writes = [(1, "mr-out-2", "a 1\n")] }
        assert(Early.self, .earlyExit, says: "no line for 1 of 1 key")
    }

    func testRewritingOutputAfterJobIsDoneIsDetected() {
        enum Again: Script { static let writes = [(1, "mr-out-0", "a 1\n"), (9, "mr-out-0", "a 1\n")] }
        assert(Again.self, .outputChanged, says: "W0 has now changed it")
    }

    func testWorkerThatDoesNotExitIsDetected() {
        enum Stays: Script { static let writes = [(1, "mr-out-0", "a 1\n"), (40, "c", "")] }
        assert(Stays.self, .workerStays, says: "W0 was still running 20 s after")
    }

    func testWorkerErrorReportMentionsPartlyWrittenFiles() {
        let failure = run(ReadsMissingFile.self)
        XCTAssertEqual(failure?.kind, .runThrew)
        XCTAssertEqual(failure?.question?.contains("partly written"), true)
    }

    func testACrashLeavesAPartialFileAndLaterCallsHaveNoEffect() {
        let world = World(seed: 1, timeLimit: .seconds(1))
        nonisolated(unsafe) let files = SimulatedFiles([])
        let failure = world.run {
            let platform = world.boot(world.addMachine("W0", isServer: true), disk: SimulatedDisk())
            let access = SharedFileSystem(FileAccess(to: files, from: platform, faults: WorkerFaults(in: world)))
            files.didChange = { _ in if files.named["a"]?.bytes.isEmpty == false { world.crash(platform) } }
            platform.machine.spawn {
                try? await access.write([1, 2, 3, 4], to: "a")
                try? await access.rename("a", to: "b")
                try? await access.write([5], to: "c")
                try? await access.remove("a")
            }
            try await world.sleep(for: .milliseconds(100))
        }
        XCTAssertNil(failure)
        XCTAssertEqual(files.named.mapValues(\.bytes), ["a": [1, 2]])
    }
}

/// A coordinator that does no work, and reports the job as done after five seconds.
private actor DoneAtFive: MapReduceCoordinator {
    nonisolated let node: Node
    private let end: NodeClock.Instant

    init(node: Node, inputs: [String], reduceCount: Int, files: SharedFileSystem) {
        self.node = node
        end = node.clock.now + .seconds(5)
    }

    func run() {}
    func isDone() -> Bool { node.clock.now >= end }
}

private actor ReadsMissingFile: MapReduceWorker {
    nonisolated let node: Node
    private let files: SharedFileSystem

    init(node: Node, coordinator: Peer, files: SharedFileSystem, application: MapReduceApplication) {
        self.node = node
        self.files = files
    }

    func run() async throws { _ = try await files.read("mr-0-0") }
}

private protocol Script: SendableMetatype {
    /// The seconds to sleep before each write, the file, and its text.
    static var writes: [(Int, String, String)] { get }
}

/// Makes the writes of its script, and exits.
private actor Scripted<S: Script>: MapReduceWorker {
    nonisolated let node: Node
    private let files: SharedFileSystem

    init(node: Node, coordinator: Peer, files: SharedFileSystem, application: MapReduceApplication) {
        self.node = node
        self.files = files
    }

    func run() async throws {
        for (seconds, name, text) in S.writes {
            try await node.clock.sleep(for: .seconds(seconds))
            try await files.write(text.utf8, to: name)
        }
    }
}
