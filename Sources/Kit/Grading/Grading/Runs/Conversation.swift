import Foundation

/// The exchange with one process of the graders. The process reads its *order*, the seeds and their proofs, from
/// descriptor 3, and writes result lines to descriptor 4. Its standard output is discarded.
///
/// It runs untrusted code, so this side never blocks on a pipe, and bounds both the time and the bytes that it accepts.
package struct Conversation {
    package struct Transcript: Sendable {
        package let ending: ChildProcess.Ending
        /// Why the process was killed; nil if it ended by itself.
        package let reason: Reason?
        /// The end of its standard error output.
        package let errorOutput: String

        /// Whether the process was ended for a reason that says nothing about the submission: grading was stopped, or
        /// something else killed it, such as the kernel when it is short of memory.
        var isCutOff: Bool {
            guard reason == nil else { return reason == .givenUp }
            // The sandbox's shell reports a signal as a status.
            return [SIGKILL, SIGTERM].contains { ending == .signal($0) || ending == .status(128 + $0) }
        }
    }

    package enum Reason: Sendable {
        /// The process reported no new result within the time limit.
        case silent
        /// The submission has used up its time.
        case exhausted
        /// Its result lines exceeded the limit on bytes.
        case flooded
        /// Grading was interrupted.
        case givenUp
    }

    private static let errorOutputLimit = 4096

    private let child: ChildProcess
    /// The limit on the total size of the result lines: 1 MB plus 256 times the order's size, or about 5 kB per run.
    private let limit: Int
    private let lineLimit: Int
    private var order: Descriptor?
    private let report: Descriptor
    private let errors: Descriptor
    private var unwritten: ArraySlice<UInt8>
    private var line: [UInt8] = []
    private var lineIsTooLong = false
    private var bytes = 0
    private var errorOutput: [UInt8] = []

    /// Starts the process, with `environment` as its whole environment.
    /// - Parameter lineLimit: the most bytes of one line.
    /// - Throws: `Problem`.
    package init(_ command: [String], environment: [String: String], order: Data, lineLimit: Int = 65_536) throws {
        self.lineLimit = lineLimit
        // Otherwise a child that closes descriptor 3 would kill this process with SIGPIPE.
        signal(SIGPIPE, SIG_IGN)
        let devNull = try Descriptor.devNull()
        let orders = try Descriptor.pipe()
        let reports = try Descriptor.pipe()
        let errors = try Descriptor.pipe()
        for end in [orders.write, reports.read, errors.read] { end.makeNonBlocking() }
        // The graders reopen this pipe as /proc/self/fd/4, and the sandbox may run them as another user.
        fchmod(reports.write.number, 0o666)
        child = try ChildProcess(
            command, environment: environment,
            descriptors: [devNull, devNull, errors.write, orders.read, reports.write].map(\.number))
        self.order = orders.write
        report = reports.read
        self.errors = errors.read
        unwritten = ArraySlice(order)
        limit = max(lineLimit, 1 << 20 + 256 * order.count)
    }

    /// Exchanges data until the process ends or has to be killed.
    /// - Parameters:
    ///   - patience: how long it may compute or sleep without a new result, as `WorkClock` counts.
    ///   - spend: gets the time that was used since its last call, and returns whether any is left.
    ///   - take: gets each line, or nil for one that is too long, and returns whether it is a new result. Only those
    ///     reset `patience`, so junk cannot keep the process alive.
    package mutating func finish(
        patience: Duration, isGivenUp: () -> Bool, spend: (Duration) -> Bool = { _ in true }, take: (Data?) -> Bool
    ) -> Transcript {
        var clock = WorkClock()
        var lastResult: Duration = .zero
        var reason: Reason?
        while reason == nil {
            // Check this before reading, so that the last lines of a process that has ended are not lost.
            let isOver = child.hasEnded()
            if exchange(waiting: isOver ? 0 : 50, take) { lastResult = clock.charged }
            if isOver { break }
            let before: Duration = clock.charged
            clock.advance { [child] in WorkClock.Sample(of: child.session) }
            let hasTime: Bool = spend(clock.charged - before)
            reason =
                if isGivenUp() { .givenUp } else if !hasTime {
                    .exhausted
                } else if clock.charged - lastResult > patience {
                    .silent
                } else if bytes > limit { .flooded } else { nil }
        }
        child.kill()
        child.killSession()
        return Transcript(
            ending: child.ending ?? .status(0), reason: reason,
            errorOutput: String(decoding: errorOutput, as: UTF8.self))
    }

    /// Polls the pipes once, and transfers what is ready.
    /// - Returns: whether there was a new result.
    private mutating func exchange(waiting milliseconds: Int32, _ take: (Data?) -> Bool) -> Bool {
        var requests = [
            pollfd(fd: report.number, events: Int16(POLLIN), revents: 0),
            pollfd(fd: errors.number, events: Int16(POLLIN), revents: 0),
            pollfd(fd: order?.number ?? -1, events: Int16(POLLOUT), revents: 0),
        ]
        poll(&requests, 3, milliseconds)
        if requests[2].revents != 0 { writeOrder() }
        errorOutput = (errorOutput + errors.available(atMost: 1 << 20)).suffix(Self.errorOutputLimit)
        let read = report.available(atMost: 1 << 20)
        // Once the pipe has no writer, `poll` returns at once. Sleep, so that the loop does not spin.
        if read.isEmpty, requests[0].revents & Int16(POLLHUP) != 0 { usleep(UInt32(milliseconds) * 200) }
        bytes += read.count
        return split(read, take)
    }

    private mutating func writeOrder() {
        guard let order else { return }
        let count = unwritten.withUnsafeBytes { write(order.number, $0.baseAddress, $0.count) }
        if count > 0 { unwritten = unwritten.dropFirst(count) }
        // Closing the pipe marks the end of the order. An error means that the child has closed its end.
        if unwritten.isEmpty || (count < 0 && errno != EAGAIN && errno != EINTR) { self.order = nil }
    }

    private mutating func split(_ read: [UInt8], _ take: (Data?) -> Bool) -> Bool {
        var hasNewResult = false
        for byte in read {
            if byte == UInt8(ascii: "\n") {
                if lineIsTooLong || !line.isEmpty, take(lineIsTooLong ? nil : Data(line)) { hasNewResult = true }
                line.removeAll(keepingCapacity: true)
                lineIsTooLong = false
            } else if line.count < lineLimit {
                line.append(byte)
            } else {
                lineIsTooLong = true
            }
        }
        return hasNewResult
    }
}
