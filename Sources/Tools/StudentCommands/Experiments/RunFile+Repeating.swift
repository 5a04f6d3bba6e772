import Experiments
import Foundation
import GradePolicy

extension RunFile {
    /// Reads a file that the user has named.
    init(named path: String) throws {
        do { try self.init(contentsOf: path) } catch let problem as Problem {
            throw CommandError(problem.description, status: 2)
        }
        let own = profile(insteadOf: .chosen)
        if ProcessInfo.processInfo.environment["LAB_PROFILE", default: ""] != "", own != .chosen {
            note("\(path) was made with \(own.label), so that applies instead of \(Profile.chosen.label).")
        }
    }

    var experiment: Experiment {
        var experiment = Experiment(seed: seedNumber)
        experiment.plan.script = choices
        return experiment
    }

    /// Replays the stored run with its original profile.
    func repeated(in bundle: String) throws -> Outcome {
        try ExperimentPool(bundle: bundle, test: test, profile: profile(insteadOf: .chosen)).run([experiment])[0]
    }
}
