import Foundation

/// Shows a slow test's progress on standard error: in one changing line on a terminal, and otherwise in a new line
/// every ten seconds.
struct Progress {
    private let name: String
    private let seeds: Int
    private let start = ContinuousClock.now
    private var count = 0
    private var last: ContinuousClock.Instant
    private var isShown = false

    private static let isOnTerminal = isatty(STDERR_FILENO) == 1
    /// How long a test runs before its progress is shown.
    private static let patience = isOnTerminal ? Duration.seconds(2) : .seconds(10)
    private static let interval = isOnTerminal ? Duration.milliseconds(250) : .seconds(10)

    init(of test: String, seeds: Int) {
        name = test.split(separator: "/").last.map(String.init) ?? test
        self.seeds = seeds
        last = start
    }

    /// Call this before each seed's run.
    mutating func willRun(_ seed: UInt64) {
        count += 1
        let now = ContinuousClock.now
        guard now - start >= Self.patience, now - last >= Self.interval else { return }
        last = now
        isShown = true
        let seconds = (now - start) / .seconds(1)
        let text = "\(name): seed \(LabEnvironment.name(ofSeed: seed)), \(count) of \(seeds), after \(Int(seconds)) s"
        Self.write(Self.isOnTerminal ? "\r\(text)\u{1b}[K" : text + "\n")
    }

    /// Erases the progress line from the terminal.
    func end() {
        if isShown, Self.isOnTerminal { Self.write("\r\u{1b}[K") }
    }

    private static func write(_ text: String) {
        FileHandle.standardError.write(Data(text.utf8))
    }
}
