import Harness

/// Finds the message at the run's crash point. Add it at the start of the operation under test.
final class CrashPointWatcher: MessageWatcher {
    private var remaining: Int
    private let didFind: (Message) -> Void

    init(_ point: CrashPoint, didFind: @escaping (Message) -> Void) {
        remaining = point.message
        self.didFind = didFind
    }

    func messageDidLeave(_ message: Message) {
        if remaining == 0 { didFind(message) }
        remaining -= 1
    }

    func messageDidArrive(_ message: Message) {}
}
