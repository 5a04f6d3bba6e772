import LabKit
import RunRecord

extension AcceptorState {
    /// The acceptor's state for an instance, as a variable of the run's record.
    func variable(of instance: Instance) -> (name: String, value: RecordValue) {
        let vote = vote.map { "\($0.ballot.oneLine) '\($0.value.content)'" }
        return (instance.oneLine, .fields([("promised", .text(promised.oneLine)), ("accepted", .optional(vote))]))
    }
}
