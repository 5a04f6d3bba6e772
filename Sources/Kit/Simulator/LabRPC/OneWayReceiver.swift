/// Handles messages that need no reply, for a machine whose code runs in a separate process.
package protocol OneWayReceiver: RequestHandlerElsewhere {
    func receive(_ request: IncomingRequest)
}

extension OneWayReceiver {
    /// Never called, because the network calls `receive` instead.
    package func answer(
        _ method: any Method.Type, arguments: [UInt8], willBegin: @escaping () -> Void,
        didAnswer: @escaping ([UInt8]?) -> Void
    ) {}
}

/// A request that has arrived. Call `begin`, and later either `reply` or `close`.
package struct IncomingRequest {
    let delivery: Delivery

    package var sender: Int { delivery.call.caller.number }
    package var method: any Method.Type { delivery.call.method }
    package var arguments: [UInt8] { delivery.call.arguments }

    package func begin() { delivery.handlerWillBegin() }
    package func reply(_ bytes: [UInt8]) { delivery.handlerDidReturn(bytes) }

    /// Ends the call without a reply, and without reporting a loss.
    package func close() { delivery.close() }
}
