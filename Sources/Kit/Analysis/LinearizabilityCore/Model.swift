/// The sequential specification of an object: how it responds to one request at a time. Concurrent histories are
/// checked against it.
///
/// Only `initialState` and `step` affect the verdict. The other members speed up the search or format the explanation.
public protocol Model: Sendable {
    /// The state of the object.
    associatedtype State: Hashable & Sendable
    /// A request to the object.
    associatedtype Input: Hashable & Sendable
    /// A response from the object.
    associatedtype Output: Hashable & Sendable

    /// The state before the first operation.
    var initialState: State { get }

    /// Applies one operation.
    /// - Parameters:
    ///   - state: the state before the operation.
    ///   - input: the request.
    ///   - output: the observed response, or nil if any response is acceptable.
    /// - Returns: the new state, or nil if the object would have responded differently.
    func step(_ state: State, _ input: Input, _ output: Output?) -> State?

    /// Returns the operation's partition. Partitions must be independent, because each is checked separately. By
    /// default, there is one partition.
    func partition(of input: Input) -> String

    /// Whether the operation, with this response, leaves every state unchanged. The default is false.
    func isReadOnly(_ input: Input, _ output: Output?) -> Bool

    /// If each partition is just a string that starts empty, returns the operation's effect on that string, which must
    /// agree with `step`. Otherwise it returns nil, which is the default.
    func textOperation(_ input: Input, _ output: Output?) -> TextOperation?

    /// Describes an operation, for example as `get("x") → "ab"`, or as `get("x") → ?` if it is open. Reports drop the
    /// last arrow of an open operation and the text after it. To keep an arrow, put it in parentheses or double quotes.
    func describe(_ input: Input, _ output: Output?) -> String

    /// Describes the state that contradicts a response, for example as `the value is 3`. Shorten a long state to the
    /// part that differs.
    /// - Parameters:
    ///   - state: the state of the object.
    ///   - input: the request.
    ///   - output: the observed response, which is wrong in this state.
    func objection(in state: State, to input: Input, _ output: Output?) -> String

    /// Describes a state.
    func describe(state: State) -> String

    /// A form of `step` for the search, which numbers states and effects. The initial state is 0. You do not need to
    /// implement it. It is a protocol requirement so that it is specialized for each model, which doubles its speed.
    /// - Parameter effects: every distinct request, with its response.
    func numberedStep(_ effects: [(input: Input, output: Output?)]) -> (_ state: Int, _ effect: Int) -> Int?
}

extension Model {
    /// All operations are in one partition.
    public func partition(of input: Input) -> String { "" }

    /// By default, no operation is read-only.
    public func isReadOnly(_ input: Input, _ output: Output?) -> Bool { false }

    /// By default, no operation is a string operation.
    public func textOperation(_ input: Input, _ output: Output?) -> TextOperation? { nil }

    /// The values as Swift prints them.
    public func describe(_ input: Input, _ output: Output?) -> String {
        "\(input) → \(output.map { "\($0)" } ?? "?")"
    }

    /// Describes the state.
    public func objection(in state: State, to input: Input, _ output: Output?) -> String {
        "the state is \(shortened(describe(state: state)))"
    }

    /// The value as Swift prints it.
    public func describe(state: State) -> String { "\(state)" }
}
