import Experiments
import GradePolicy

extension RunFile {
    var experiment: Experiment {
        var experiment = Experiment(seed: seedNumber)
        experiment.plan.script = choices
        return experiment
    }

    /// Makes the stored run again, with the profile that it was made with.
    func repeated(in bundle: String) throws -> Outcome {
        try ExperimentPool(bundle: bundle, test: test, profile: profile(insteadOf: .chosen)).run([experiment])[0]
    }
}
