import Foundation

/// Sends a program the first event of a test, and reads its answer.
struct FirstStep {
    private static let event: String =
        #"{"event":"start","handle":0,"time":0,"seed":1,"version":1,"id":0,"servers":3,"state":null,"#
        + #""wantsVariables":false,"snapshot":null,"entries":[]}"# + "\n"
    private static let longestOutput: Int = 16 << 20

    let command: String
    let confinement: Confinement
    /// False for a command that needs more than grading allows, such as the script of a version manager.
    let isConfined: Bool
    /// As long as the graders wait.
    var seconds: Int = 10

    /// - Returns: nil if the program has answered; otherwise what it did instead, and its standard error.
    /// - Throws: `Problem` if no shell can be started.
    func fault(isGivenUp: () -> Bool) throws -> (clause: String, errors: String)? {
        let (input, output, errors) = try (Descriptor.pipe(), Descriptor.pipe(), Descriptor.pipe())
        // The input stays open, because its end would make the program flush what it holds back in a test.
        defer { withExtendedLifetime((input, output, errors)) {} }
        _ = write(input.write.number, Self.event, Self.event.utf8.count)
        for end in [output.read, errors.read] { end.makeNonBlocking() }
        let child: ChildProcess = try start(with: [input.read, output.write, errors.write].map(\.number))
        defer { child.kill() }
        var (answer, errorOutput): ([UInt8], [UInt8]) = ([], [])
        var clock = WorkClock()
        func fault(_ clause: String) -> (String, String) { (clause, String(decoding: errorOutput, as: UTF8.self)) }
        while clock.charged < .seconds(seconds), answer.count < Self.longestOutput, !isGivenUp() {
            let hasEnded: Bool = child.hasEnded()
            answer += output.read.available(atMost: 1 << 20)
            errorOutput = (errorOutput + errors.read.available(atMost: 1 << 20)).suffix(1 << 16)
            let lines: [ArraySlice<UInt8>] = answer.split(separator: 0x0a, omittingEmptySubsequences: false)
            answer = Array(lines.last ?? [])
            for line in lines.dropLast() where line.contains(where: { $0 > 0x20 }) {
                let effect: Effect? = try? JSONDecoder().decode(Effect.self, from: Data(line))
                switch effect?.effect {
                case "done": return nil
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
