import LiveSupport

/// An authenticated, framed connection between two servers. Requests travel from the side that connected.
final class PeerChannel {
    let connection: Connection
    private var handshake: Handshake
    /// Called when the handshake is done, with the other server's ID.
    var onReady: (Int) -> Void = { _ in }
    /// Called for each frame after the handshake.
    var onFrame: (Frame) throws(ProtocolError) -> Void = { _ in }
    /// Called whenever more of a large frame has arrived.
    var onPartialFrame: () -> Void = {}
    /// Called before the channel closes because either side broke the protocol.
    var onFailure: (String) -> Void = { _ in }

    init(_ connection: Connection, handshake: Handshake) {
        self.connection = connection
        self.handshake = handshake
        connection.socket?.giveUp(after: .seconds(3))
        connection.inputLimit = Limits.unauthenticatedSize + 4
        // The connection keeps this channel alive until it closes.
        connection.onInput = { self.receive() }
    }

    var isReady: Bool { handshake.isDone && connection.isOpen }

    /// - Returns: false if the frame was dropped.
    @discardableResult
    func send(_ frame: Frame) -> Bool {
        guard isReady, !connection.isCongested else { return false }
        let (head, tail) = frame.parts
        guard head.count + tail.count <= Limits.frameSize else {
            onFailure("a message exceeds \(Limits.frameSize >> 20) MiB and was dropped; store less data")
            return false
        }
        connection.send(head)
        connection.send(tail)
        return true
    }

    func receive() {
        do throws(ProtocolError) {
            while connection.isOpen, let frame = try Frame.take(from: &connection.input, limit: frameLimit) {
                try handle(frame)
            }
            if connection.input.count > Limits.largeMessage { onPartialFrame() }
            if connection.hasEnded { connection.close() }
        } catch {
            onFailure(error.reason)
            connection.send(Frame.refusal(error.reason).bytes)
            connection.flush()
            connection.close()
        }
    }

    private var frameLimit: Int { connection.inputLimit - 4 }

    private func handle(_ frame: Frame) throws(ProtocolError) {
        switch frame {
        case .refusal(let reason):
            onFailure(reason)
            connection.close()
        case .handshake(let message):
            if let answer = try handshake.receive(message) { connection.send(Frame.handshake(answer).bytes) }
            guard handshake.isDone else { return }
            connection.inputLimit = Limits.frameSize + 4
            connection.budget = nil
            onReady(handshake.peer)
        case .request, .reply:
            guard handshake.isDone else { throw ProtocolError("a message arrived before the handshake") }
            try onFrame(frame)
        }
    }
}
