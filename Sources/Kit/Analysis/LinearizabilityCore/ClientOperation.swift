/// One operation of a client: its input, its output, and the times of its call and its return.
///
/// ```swift
/// ClientOperation(client: 3, input: .append(key: "x", value: "a"), output: .done, call: 10, end: 25)
/// ```
public struct ClientOperation<Input: Sendable, Output: Sendable>: Sendable {
    /// The client. A client performs one operation at a time.
    public var client: Int
    /// The request.
    public var input: Input
    /// The response, or nil if there was none. An operation without a response may have taken effect at any time after
    /// its call, or not at all.
    public var output: Output?
    /// The time of the call, on a clock that all clients share.
    public var call: Int
    /// The time of the return, or nil if the operation never returned.
    public var end: Int?

    /// - Parameters:
    ///   - client: the client.
    ///   - input: the request.
    ///   - output: the response, if any.
    ///   - call: the time of the call.
    ///   - end: the time of the return, if any.
    public init(client: Int, input: Input, output: Output?, call: Int, end: Int?) {
        self.client = client
        self.input = input
        self.output = output
        self.call = call
        self.end = end
    }
}

/// An error that prevents a history from being checked.
public struct MalformedHistory: Error, Equatable, CustomStringConvertible {
    /// The index of the operation in the history.
    package let place: Int
    /// Identifies the operation and its problem.
    public let description: String
}
