import Diagnosis
import Foundation

extension Scenario {
    /// Replays a run of a replicated service, and looks inside its servers. A copy of the process does that, because
    /// reflection can crash.
    /// - Returns: nil if the copy failed, or made a different run.
    func diagnosis(of result: RunResult) -> ServiceDiagnosis? {
        let output: Data? = ForkedCopy.output { descriptor in
            // The work is bounded, but a long run on a busy machine needs more than a copy's usual time.
            alarm(60)
            let choices: ChoiceBook? = LabEnvironment.current.replay.map {
                ChoiceBook(seed: result.seed, plan: ChoicePlan(script: $0.run.choices), isKept: false)
            }
            let world: World = world(seed: result.seed, isRecorded: true, choices: choices)
            let history: RunHistory? = RunHistory(
                observing: world, endingIn: result.failure, after: result.virtualSeconds)
            let cluster: Subject = simulate(in: world).0
            guard let history, world.simulator.trace.digest.description == result.digest else { return }
            let diagnosis: ServiceDiagnosis = ServiceDiagnosis(
                of: history, in: cluster, tellsStory: Subject.answersThroughLog)
            try? FileHandle(fileDescriptor: descriptor).write(contentsOf: JSONEncoder().encode(diagnosis))
        }
        return output.flatMap { try? JSONDecoder().decode(ServiceDiagnosis.self, from: $0) }
    }

    /// For the project's own check of correct solutions: a failure if the diagnosis of a passing run is not silent.
    func falseHint(about result: RunResult) -> LabFailure? {
        guard LabEnvironment.checksHints, Subject.hasOwnService else { return nil }
        let diagnosis: ServiceDiagnosis? = diagnosis(of: result)
        guard diagnosis?.clues.isEmpty != true else { return nil }
        return LabFailure(
            .init(rawValue: "falseHint"), message: diagnosis?.clues.first?.fact ?? "the diagnosis failed.")
    }
}

extension LabEnvironment {
    fileprivate static let checksHints: Bool = ProcessInfo.processInfo.environment["QUORUM_CHECK_HINTS"] == "1"
}
