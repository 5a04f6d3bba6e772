import Experiments
import Foundation
import GradePolicy

extension RunFile {
    /// Reads a file that the user has named.
    init(named path: String) throws {
        do { try self.init(contentsOf: path) } catch let problem as Problem {
            throw CommandError(problem.description, status: 2)
        }
        if let own = profile, ProcessInfo.processInfo.environment["LAB_PROFILE", default: ""] != "", own != .chosen {
            note("\(path) was made with \(own.rawValue), so that applies instead of \(Profile.chosen.rawValue).")
        }
    }

    var experiment: Experiment {
        var experiment = Experiment(seed: seedNumber)
        experiment.plan.script = choices
        return experiment
    }

    /// Replays the stored run with its original profile.
    func repeated(in bundle: String) throws -> Outcome {
        let pool: ExperimentPool = ExperimentPool(bundle: bundle, test: test, profile: profile ?? .chosen)
        let outcome: Outcome = try pool.run([experiment])[0]
        noteAnyChange(to: outcome.failure?.rule)
        return outcome
    }

    /// - Parameter kind: the kind of the failure that the run has now; nil if it passes.
    func noteAnyChange(to kind: String?) {
        guard let text = remark(ifNow: kind, in: .current) else { return }
        fflush(nil)
        note(text)
    }
}
