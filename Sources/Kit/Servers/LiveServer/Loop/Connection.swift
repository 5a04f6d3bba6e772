import Glibc
import LiveSupport

/// A TCP connection on the event loop, with a buffer in each direction.
final class Connection: EventSource {
    /// Nil once the connection is closed.
    private(set) var socket: Socket?
    private unowned let loop: EventLoop
    var input: ByteQueue = ByteQueue()
    private var output: OutputQueue = OutputQueue()
    /// The budget that the two buffers count against; nil for a peer.
    var budget: BufferBudget? {
        didSet { oldValue?.update(self, size: 0) }
    }
    /// Reading pauses while the input buffer holds more than this.
    var inputLimit: Int = Limits.unauthenticatedSize
    /// Whether the other side will send no more.
    private(set) var hasEnded: Bool = false
    private var isClosing: Bool = false
    private var isDraining: Bool = false
    /// Called when input arrives or the input stream ends.
    var onInput: (() -> Void)?
    var onClose: (() -> Void)?

    init(_ socket: Socket, on loop: EventLoop, budget: BufferBudget? = nil) {
        self.socket = socket
        self.loop = loop
        self.budget = budget
        loop.add(self)
    }

    var isOpen: Bool { socket != nil && !isClosing }
    var isCongested: Bool { output.unsent > Limits.queuedOutput }

    func send(_ bytes: [UInt8]) {
        guard isOpen else { return }
        output.append(bytes)
        updateBudget()
    }

    /// Closes the connection once its output is written.
    func finish() { isClosing = true }

    /// Like `finish()`, but first drains the input. Closing with unread input would reset the connection, and the other
    /// side might never see the error that explains why.
    func finishAfterDraining() {
        isClosing = true
        isDraining = !hasEnded
        loop.after(.seconds(1), close)
    }

    func close() {
        let onClose = onClose
        socket = nil
        input = ByteQueue()
        output = OutputQueue()
        onInput = nil
        self.onClose = nil
        updateBudget()
        onClose?()
    }

    private func updateBudget() { budget?.update(self, size: input.capacity + output.size) }

    // MARK: - EventSource

    var interest: pollfd? {
        guard let socket else { return nil }
        let isReading = isDraining || (!hasEnded && !isClosing && input.count <= inputLimit)
        let events = (isReading ? POLLIN : 0) | (output.isEmpty ? 0 : POLLOUT)
        return pollfd(fd: socket.descriptor, events: Int16(events), revents: 0)
    }

    func handle(events: Int32) {
        guard events & POLLIN != 0 else { return events & (POLLERR | POLLHUP) != 0 ? close() : () }
        // Read only one piece at a time from a client, so that a long pipeline stays in the kernel's buffer.
        let reading = socket?.read(into: &input, pieces: budget == nil ? 16 : 1)
        guard let reading, reading != .failed else { return close() }
        defer { updateBudget() }
        hasEnded = reading == .ended
        guard isClosing else { return onInput?() ?? () }
        input = ByteQueue()
        isDraining = isDraining && !hasEnded
    }

    func flush() {
        guard let socket else { return }
        if !output.isEmpty {
            guard output.write(to: socket) else { return close() }
            updateBudget()
        }
        guard isClosing, output.isEmpty else { return }
        if isDraining { socket.endOutput() } else { close() }
    }
}
