import Harness
import MITKit

extension LabTestCase {
    /// Runs a job with eight input files and ten reduce tasks, once for each seed.
    ///
    /// `body` must wait for the job to finish, and can then make further checks.
    public func mapReduce<Coordinator: MapReduceCoordinator, Worker: MapReduceWorker>(
        _ coordinator: Coordinator.Type, _ worker: Worker.Type, application: JobApplication, workers: Int, points: Int,
        file: StaticString = #filePath, line: UInt = #line,
        _ body: @escaping @Sendable (MapReduceCluster<Coordinator, Worker>) async throws -> Void
    ) {
        // The limit leaves time for the workers to exit after a job that takes the full two minutes.
        let mistake: String? =
            workers < 1 ? "'workers' is \(workers), but must be at least 1." : nil
        grade(
            MapReduceCluster<Coordinator, Worker>.self, MapReduceSetup(application: application, workers: workers),
            points: points, timeLimit: .seconds(150), mistake: mistake, file: file, line: line, body)
    }

    /// Searches for faults under which a small job has the wrong output, or does not finish.
    /// - Parameter steps: the budget for each seed.
    package func searchMapReduce<Coordinator: MapReduceCoordinator, Worker: MapReduceWorker>(
        _ coordinator: Coordinator.Type, _ worker: Worker.Type, steps: Int, points: Int,
        file: StaticString = #filePath, line: UInt = #line
    ) {
        let target: SearchTarget = SearchTarget(MapReduceCluster<Coordinator, Worker>.self) { random in
            MapReduceSetup(
                application: random.pick(.wordCount, .indexer), workers: random.pick(2, 3, 3, 4),
                inputCount: random.pick(1, 2, 3, 4), reduceCount: random.pick(1, 2, 3))
        } attack: { cluster in
            try await cluster.finishJobUnderAttack()
        }
        search([target], steps: steps, points: points, file: file, line: line)
    }
}
