import Harness
import MITKit

/// Every call of a job's map and reduce functions in one run.
final class ApplicationCalls {
    final class Call {
        let machine: Int
        let time: VirtualTime
        /// The file of a map call, or the key of a reduce call.
        let subject: String
        /// The values that a reduce call received.
        let values: [String]
        /// Whether another worker was in a call of the same function when this call began.
        let isParallel: Bool
        var isRunning: Bool = true
        var hasReturned: Bool = false

        init(_ subject: String, values: [String] = [], on platform: SimulatedPlatform, after earlier: [Call]) {
            machine = platform.machine.number
            time = platform.world.now
            self.subject = subject
            self.values = values
            isParallel = earlier.contains { $0.isRunning && $0.machine != platform.machine.number }
        }
    }

    var maps: [Call] = []
    var reduces: [Call] = []
}

/// A job's functions as one worker calls them, from its start until it crashes.
final class ApplicationAccess: MapReduceFunctions, @unchecked Sendable {
    // @unchecked: used on the run's thread only.

    private let application: JobApplication
    private let calls: ApplicationCalls
    private let platform: SimulatedPlatform
    private let faults: WorkerFaults

    init(
        to application: JobApplication, calls: ApplicationCalls, from platform: SimulatedPlatform, faults: WorkerFaults
    ) {
        self.application = application
        self.calls = calls
        self.platform = platform
        self.faults = faults
    }

    func map(file: String, contents: String) async throws -> [KeyValue] {
        try await platform.work(for: nil)
        let call: ApplicationCalls.Call = .init(file, on: platform, after: calls.maps)
        calls.maps.append(call)
        platform.log("calls map for '\(file)'")
        try await spend(application.mapTime.map { platform.world.random.duration(in: $0) }, in: call)
        return application.map(file, contents)
    }

    func reduce(key: String, values: [String]) async throws -> String {
        try await platform.work(for: nil)
        let call: ApplicationCalls.Call = .init(key, values: values, on: platform, after: calls.reduces)
        calls.reduces.append(call)
        platform.log("calls reduce for '\(key)' with \(counted(values.count, "value"))")
        try await spend(application.reduceTime(key), in: call)
        return application.reduce(values)
    }

    private func spend(_ usualTime: Duration?, in call: ApplicationCalls.Call) async throws {
        defer { call.isRunning = false }
        try await platform.work(for: faults.applicationWasCalled(on: platform.machine) ?? usualTime)
        call.hasReturned = true
    }
}
