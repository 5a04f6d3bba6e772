import Foundation

/// A program that is run for what it says.
enum Tool {
    /// In bytes: what a program says beyond that is not kept.
    static let longestOutput = 16 << 20

    /// Runs it, and waits for it.
    /// - Parameters:
    ///   - words: the program and its arguments.
    ///   - environment: variables to add.
    ///   - patience: after which it is ended.
    ///   - isGivenUp: whether nobody wants it any more.
    ///   - isTooMuch: whether it takes more than it may, and is ended.
    ///   - watch: gets the end of the output now and then.
    /// - Returns: how it ended, nil if it was ended, and all that it wrote to both streams, as far as
    ///   `longestOutput` goes.
    /// - Throws: `ChildProcess.Problem` if there is no such program.
    static func run(
        _ words: [String], environment: [String: String] = [:], in directory: String = "/",
        patience: Duration = .seconds(120), isGivenUp: () -> Bool = { false },
        isTooMuch: (ChildProcess) -> Bool = { _ in false }, watch: ((_ output: String) -> Void)? = nil
    ) throws -> (ending: ChildProcess.Ending?, output: String, peakMegabytes: Int) {
        let (nothing, output) = (try Descriptor.nothing(), try Descriptor.pipe())
        output.read.neverWaits()
        let inherited = ProcessInfo.processInfo.environment.filter {
            // swiftly finds its toolchains through variables of its own.
            ["PATH", "HOME", "LANG"].contains($0.key) || $0.key.hasPrefix("SWIFTLY_")
        }
        let child = try ChildProcess(
            words, environment: inherited.merging(environment) { $1 }, in: directory,
            descriptors: [nothing.number, output.write.number, output.write.number])
        var text: [UInt8] = []
        let deadline = ContinuousClock.now + patience
        var isOver = false
        var nextLook = ContinuousClock.now
        while !isOver {
            isOver = child.hasEnded()
            if !isOver { usleep(10_000) }
            let read = output.read.available(atMost: 1 << 20)
            text += read.prefix(longestOutput - text.count)
            if let watch, .now >= nextLook {
                watch(String(decoding: text.suffix(2000), as: UTF8.self))
                nextLook = .now + .milliseconds(250)
            }
            if ContinuousClock.now > deadline || isGivenUp() || isTooMuch(child) { break }
        }
        child.kill()
        child.killSession()
        return (isOver ? child.ending : nil, String(decoding: text, as: UTF8.self), child.peakMegabytes)
    }
}
