import CPlatform
import Foundation
import KitSupport

extension Explainer {
    /// Nil if no lab of this build has clients.
    static let reportType: (any ServiceReport.Type)? = (World.self as? any Diagnosable.Type)?.reportType

    /// Replays a run of a replicated service, and looks inside its servers. A copy of the process does that, because
    /// reflection can crash.
    /// - Returns: nil if the copy failed, or made a different run.
    func diagnosis(of result: RunResult) -> (any ServiceReport)? {
        guard let type = Self.reportType else { return nil }
        return diagnosis(of: result, as: type)
    }

    private func diagnosis<Diagnosis: ServiceReport>(of result: RunResult, as _: Diagnosis.Type) -> Diagnosis? {
        let output: Data? = ForkedCopy.output { descriptor in
            // The work is bounded, but a long run on a busy machine needs more than a copy's usual time.
            alarm(60 + UInt32(4 * result.wallMilliseconds / 1000))
            quorum_limit_memory(4 << 30)
            guard let (history, cluster) = observe(result, narrowing: nil as Diagnosis.History?) else { return }
            let tellsStory: Bool = type(of: cluster).answersThroughLog
            var diagnosis = Diagnosis(of: history, in: cluster, tellsStory: tellsStory)
            if history.hasGaps, diagnosis.isWholeStory || diagnosis.excerpt != nil,
                let (second, _) = observe(result, narrowing: history)
            {
                history.addSamples(of: second)
                diagnosis = Diagnosis(of: history, in: cluster, tellsStory: tellsStory)
            }
            try? FileHandle(fileDescriptor: descriptor).write(contentsOf: JSONEncoder().encode(diagnosis))
        }
        return output.flatMap { try? JSONDecoder().decode(Diagnosis.self, from: $0) }
    }

    private func observe<History: ServiceHistory>(
        _ result: RunResult, narrowing earlier: History?
    ) -> (History, any Cluster)? {
        let seed: UInt64 = result.evidence.seed
        var history: History?
        let (cluster, digest) = series.scenario(seed).run(seed: seed, choices: series.context.choices(seed: seed)) {
            history = History(
                observing: $0, endingIn: result.failure, after: result.virtualSeconds, narrowing: earlier)
        }
        guard let history else { return nil }
        guard history.isCutShort else { return digest == result.digest ? (history, cluster) : nil }
        // A part of a run has another digest. Delays are random, so another run would have no event at this nanosecond.
        return result.recording?.sent.contains { $0.time == history.lastReply } == false ? nil : (history, cluster)
    }
}

extension Explainer {
    private static let checksHints: Bool = ProcessInfo.processInfo.environment["QUORUM_CHECK_HINTS"] == "1"

    init(of scenario: any Runnable) {
        self.init(series: Series(retries: false) { _ in scenario }.with { $0 = scenario.context })
    }

    /// For the project's own check of correct solutions: stops the tests unless the diagnosis of a passing run is
    /// silent. That would be a fault of the kit, so the run gets no verdict.
    static func checkHints(about result: RunResult, of scenario: any Runnable) {
        guard checksHints, reportType != nil else { return }
        let diagnosis: (any ServiceReport)? = Explainer(of: scenario).diagnosis(of: result)
        guard diagnosis?.clues.isEmpty != true else { return }
        let run: String = "\(scenario.judge.name), seed \(LabEnvironment.name(ofSeed: result.seed))"
        LabEnvironment.demand {
            throw Problem("a false hint in \(run): \(diagnosis?.clues.first?.fact ?? "the diagnosis failed.")")
        }
    }
}
