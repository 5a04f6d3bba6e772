import Foundation

/// Runs a program, such as the compiler, and collects its output.
enum Tool {
    typealias Output = (ending: ChildProcess.Ending?, output: String)

    /// The output limit in bytes. Further output is discarded.
    static let longestOutput = 16 << 20

    /// - Parameters:
    ///   - environment: added to the few variables that are inherited.
    ///   - timeout: how long it may compute or sleep, as `WorkClock` counts.
    ///   - isGivenUp: is polled, and returns true to interrupt the program.
    ///   - exceedsLimits: is polled, and returns true if the program exceeds a limit on resources.
    ///   - watch: gets the end of the output four times a second.
    /// - Returns: how it ended, or nil if it had to be killed, and its standard output and error together.
    /// - Throws: `Problem` if the program is missing.
    static func run(
        _ command: [String], environment: [String: String] = [:], in directory: String = "/",
        confinement: Confinement? = nil, timeout: Duration = .seconds(120), isGivenUp: () -> Bool = { false },
        exceedsLimits: (ChildProcess) -> Bool = { _ in false }, watch: ((_ output: String) -> Void)? = nil
    ) throws -> Output {
        let devNull = try Descriptor.devNull()
        let output = try Descriptor.pipe()
        output.read.makeNonBlocking()
        let inherited = ProcessInfo.processInfo.environment.filter {
            // swiftly finds its toolchains through variables of its own.
            ["PATH", "HOME", "LANG"].contains($0.key) || $0.key.hasPrefix("SWIFTLY_")
        }
        let child = try ChildProcess(
            command, environment: inherited.merging(environment) { $1 }, in: directory,
            descriptors: [devNull.number, output.write.number, output.write.number], confinement: confinement)
        var text: [UInt8] = []
        var clock = WorkClock()
        var isOver = false
        var nextReport = ContinuousClock.now
        while !isOver {
            isOver = child.hasEnded()
            if !isOver { usleep(10_000) }
            let read = output.read.available(atMost: 1 << 20)
            text += read.prefix(longestOutput - text.count)
            if let watch, .now >= nextReport {
                watch(String(decoding: text.suffix(2000), as: UTF8.self))
                nextReport = .now + .milliseconds(250)
            }
            clock.advance { WorkClock.Sample(of: child.session) }
            if clock.charged > timeout || isGivenUp() || exceedsLimits(child) { break }
        }
        child.kill()
        child.killSession()
        return (isOver ? child.ending : nil, String(decoding: text, as: UTF8.self))
    }
}
