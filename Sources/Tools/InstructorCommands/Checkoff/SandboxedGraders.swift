import Experiments
import Foundation
import GradePolicy
import Grading
import RunRecord

/// Runs graders that hold submitted code, in grading's sandbox. No score depends on them, so results need no proofs.
struct SandboxedGraders {
    private struct Order: Encodable {
        let seeds: [UInt64]
        let proofs: [String: [String]] = [:]
        let capture: Experiment?
    }

    let program: RunProgram
    let sandbox: Sandbox
    let profile: Profile

    /// Runs some tests with one seed, until `isEnough` says so or the process ends.
    func results(of tests: [String], seed: UInt64, until isEnough: ([ResultLine]) -> Bool = { _ in false }) throws
        -> [ResultLine]
    {
        var results: [ResultLine] = []
        var isOver: Bool = false
        try converse(about: tests, Order(seeds: [seed], capture: nil), isOver: { isOver }) { data in
            guard !isOver, let line = try? JSONDecoder().decode(ResultLine.self, from: data), tests.contains(line.test),
                !results.contains(where: { $0.test == line.test })
            else { return false }
            results.append(line)
            isOver = isEnough(results)
            return true
        }
        return results
    }

    /// See `RunCapture.send`. Nil if the graders send none.
    func capture(_ request: Experiment, of test: String) throws -> RunCapture? {
        var capture: RunCapture?
        try converse(about: [test], Order(seeds: [request.seed], capture: request), isOver: { capture != nil }) {
            capture = capture ?? (try? JSONDecoder().decode(RunCapture.self, from: $0))
            return capture != nil
        }
        return capture
    }

    private func converse(about tests: [String], _ order: Order, isOver: () -> Bool, take: (Data) -> Bool) throws {
        let variables: [String: String] = ["LAB_PROFILE": profile.rawValue, "LAB_RERUNS": "0"]
        var conversation: Conversation = try Conversation(
            sandbox.words(running: program, lane: 0, arguments: [tests.joined(separator: ",")]),
            environment: sandbox.environment(of: program).merging(Examiner.orderVariables) { $1 }
                .merging(variables) { $1 },
            order: JSONEncoder().encode(order), lineLimit: 32 << 20)
        var left: Duration = .seconds(900)
        _ = conversation.finish(
            patience: .seconds(order.capture == nil ? 120 : 300), isGivenUp: { Interruption.isAsked || isOver() },
            spend: {
                left -= $0
                return left > .zero
            }, take: { $0.map(take) ?? false })
        sandbox.killLeftovers(lane: 0)
        try Interruption.check()
    }
}
