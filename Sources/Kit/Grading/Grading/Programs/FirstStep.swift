import Foundation

/// Sends a program the first event of a test, and then any probes, and reads its answers.
struct FirstStep {
    enum Outcome {
        case ready
        /// What the program did instead of answering its first event, and its standard error.
        case fault(clause: String, errors: String)
        /// What the program says at a probe about why it cannot be judged.
        case notJudged(lines: [String])
    }

    private static let event: String =
        #"{"event":"start","handle":0,"time":0,"seed":1,"version":1,"id":0,"servers":3,"state":null,"#
        + #""wantsVariables":false,"snapshot":null,"entries":[]}"#
    private static let longestOutput: Int = 16 << 20

    let command: String
    let confinement: Confinement
    /// False for a command that needs more than grading allows, such as the script of a version manager.
    let isConfined: Bool
    /// Further events. No test sends them like this, so no failure counts at them but one that is not judged.
    var probes: [String] = []
    /// As long as the graders wait.
    var seconds: Int = 10

    /// - Throws: `Problem` if no shell can be started.
    func outcome(isGivenUp: () -> Bool) throws -> Outcome {
        let (input, output, errors) = try (Descriptor.pipe(), Descriptor.pipe(), Descriptor.pipe())
        // The input stays open, because its end would make the program flush what it holds back in a test.
        defer { withExtendedLifetime((input, output, errors)) {} }
        func send(_ event: String) { _ = write(input.write.number, event + "\n", event.utf8.count + 1) }
        send(Self.event)
        for end in [output.read, errors.read] { end.makeNonBlocking() }
        let child: ChildProcess = try start(with: [input.read, output.write, errors.write].map(\.number))
        defer { child.kill() }
        var (answer, errorOutput): ([UInt8], [UInt8]) = ([], [])
        var clock = WorkClock()
        var answered: Int = 0
        func fault(_ clause: String) -> Outcome {
            answered > 0 ? .ready : .fault(clause: clause, errors: String(decoding: errorOutput, as: UTF8.self))
        }
        while clock.charged < .seconds(seconds), answer.count < Self.longestOutput, !isGivenUp() {
            let hasEnded: Bool = child.hasEnded()
            answer += output.read.available(atMost: 1 << 20)
            errorOutput = (errorOutput + errors.read.available(atMost: 1 << 20)).suffix(1 << 16)
            let lines: [ArraySlice<UInt8>] = answer.split(separator: 0x0a, omittingEmptySubsequences: false)
            answer = Array(lines.last ?? [])
            for line in lines.dropLast() where line.contains(where: { $0 > 0x20 }) {
                let effect: Effect? = try? JSONDecoder().decode(Effect.self, from: Data(line))
                switch effect?.effect {
                case "done":
                    guard answered < probes.count else { return .ready }
                    send(probes[answered])
                    answered += 1
                case "abort" where answered > 0 && effect?.kind == "notJudged":
                    return .notJudged(lines: effect?.explanation ?? [])
                case "abort": return fault("failed: \(effect?.text ?? "it gave no reason")")
                case nil:
                    let text = String(decoding: line.prefix(200), as: UTF8.self)
                    return fault("wrote a line that is no effect to its standard output: \(text)")
                default: continue
                }
            }
            if hasEnded, let ending = child.ending { return fault(Self.clause(for: ending)) }
            usleep(5000)
            clock.advance { WorkClock.Sample(of: [child.pid]) }
        }
        return fault("wrote no done within \(seconds) s. It must end each answer with done, a line break and a flush")
    }

    private struct Effect: Decodable {
        let effect: String
        let text: String?
        let kind: String?
        let advice: String?
        let lines: [String]?

        var explanation: [String] { [text.map { "a server \($0)" }, advice].compactMap(\.self) + (lines ?? []) }
    }

    /// macOS and emulators have no seccomp, so there the program starts without it.
    private func start(with descriptors: [Int32]) throws -> ChildProcess {
        func start(_ limits: Confinement?) throws -> ChildProcess {
            try ChildProcess(
                ["/bin/sh", "-c", "cd \(confinement.folder.shellQuoted) && exec \(command)"],
                environment: confinement.programEnvironment, descriptors: descriptors, confinement: limits)
        }
        if isConfined, let child = try? start(confinement) { return child }
        return try start(nil)
    }

    private static func clause(for ending: ChildProcess.Ending) -> String {
        switch ending {
        case .status(let status): "ended with status \(status) before it answered"
        case .signal(let signal): "died of signal \(signal) before it answered"
        }
    }
}
