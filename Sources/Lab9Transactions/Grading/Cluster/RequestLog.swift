import Harness

/// Keeps the requests that one machine sends, or that all do.
final class RequestLog: MessageWatcher {
    private let machine: Int?
    var requests: [Message] = []
    var didSend: () -> Void = {}

    init(of machine: Int? = nil) { self.machine = machine }

    func messageDidLeave(_ message: Message) {
        guard machine == nil || message.sender == machine, !message.isReply else { return }
        requests.append(message.kept())
        didSend()
    }

    func messageDidArrive(_ message: Message) {}
}
