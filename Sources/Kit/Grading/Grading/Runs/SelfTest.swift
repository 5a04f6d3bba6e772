import Foundation

/// Checks that this machine can build and run inside the sandbox. If it cannot, every submission would score zero.
struct SelfTest {
    let sandbox: Sandbox
    /// The graders, built with the kit's own `Labs`.
    let program: RunProgram
    let test: String
    var patience: Duration = .seconds(30)

    /// - Throws: `Problem` with the cause.
    func check() throws {
        let compiler = try Tool.run(sandbox.words(building: ["swift", "--version"], seconds: 60))
        guard compiler.ending == .status(0) else {
            throw Self.problem("the compiler does not start inside the sandbox", output: compiler.output)
        }
        try checkRun()
    }

    /// Runs the test in the sandbox. An ordinary test failure is accepted, because the skeleton is expected to fail.
    func checkRun() throws {
        let inside = try run(
            sandbox.words(running: program, lane: 0, arguments: [test]), sandbox.environment(of: program))
        sandbox.killLeftovers(lane: 0)
        switch inside.entry {
        case .passed: return
        case .failed(let failure) where !failure.endedProcess: return
        case .failed(let failure):
            // The code in `Labs` may itself crash or hang. Blame the sandbox only if the same failure does not occur
            // outside it.
            let servers = program.guest.map { ["LAB_SERVERS": $0] } ?? [:]
            let outside = try run([program.bundle, test], Sandbox.environment.merging(servers) { $1 })
            if case .failed(let same) = outside.entry, same.kind == failure.kind { return }
            throw Self.problem("\(test) \(failure.kind) only inside the sandbox", output: inside.outcome.errorOutput)
        default:
            let ending =
                switch (inside.outcome.reason, inside.outcome.ending) {
                case (.some, _): "gave no result within \(patience.components.seconds) seconds"
                case (nil, .signal(let number)): "was killed by signal \(number)"
                case (nil, .status(let number)): "exited with status \(number) and no result"
                }
            throw Self.problem("\(test) \(ending) inside the sandbox", output: inside.outcome.errorOutput)
        }
    }

    /// Runs the test on a program that keeps the protocol, and elects nobody.
    func checkProgram() throws {
        let inside = try run(
            sandbox.words(running: program, lane: 0, arguments: [test]), sandbox.environment(of: program))
        sandbox.killLeftovers(lane: 0)
        switch inside.entry {
        case .passed: return
        case .failed(let failure):
            guard ["crashed", "blocked"].contains(failure.kind) else { return }
            throw Self.problem("the kit's own program \(failure.kind) inside the sandbox", output: failure.message)
        default: throw Self.problem("\(test) gave no result for a program", output: inside.outcome.errorOutput)
        }
    }

    private func run(_ command: [String], _ environment: [String: String]) throws
        -> (entry: Ledger.Entry?, outcome: Conversation.Transcript)
    {
        var ledger = Ledger(tests: [test], seeds: [1])
        var conversation = try Conversation(
            command, environment: environment.merging(Examiner.orderVariables) { $1 },
            order: ledger.order(tests: [test], seeds: [1]))
        let outcome = conversation.finish(
            patience: patience, isGivenUp: { false }, take: { ledger.accept($0) != nil })
        return (ledger.entry(test, 1), outcome)
    }

    static func problem(_ cause: String, output: String) -> Problem {
        let last = output.split(separator: "\n").last.map { " Its last output was: \($0)".capped } ?? ""
        return Problem(
            "grading stopped, because this machine failed the self-test: \(cause). Check the limits "
                + "(ulimit -a), and that your umask lets other users run programs.\(last)")
    }
}
