/// A map from strings to strings, as in Lab 3. It is initially empty, and its keys are independent. Keys and values are
/// compared as UTF-8 bytes.
public struct KeyValueModel: Model {
    /// A request for one key.
    public enum Input: Hashable, Sendable {
        /// Reads the value.
        case get(key: String)
        /// Replaces the value.
        case put(key: String, value: String)
        /// Appends to the value.
        case append(key: String, value: String)

        /// The key of the request.
        public var key: String {
            switch self {
            case .get(let key), .append(let key, _), .put(let key, _): key
            }
        }

        /// Whether both are the same case with the same UTF-8 bytes.
        public static func == (a: Self, b: Self) -> Bool {
            guard ByteString(a.key) == ByteString(b.key) else { return false }
            return switch (a, b) {
            case (.get, .get): true
            case (.put(_, let x), .put(_, let y)), (.append(_, let x), .append(_, let y)):
                ByteString(x) == ByteString(y)
            default: false
            }
        }
    }

    /// A response.
    public enum Output: Hashable, Sendable {
        /// The value that `get` found; empty if there is none.
        case value(String)
        /// The put or append has completed.
        case done

        /// Whether both are the same case with the same UTF-8 bytes.
        public static func == (a: Self, b: Self) -> Bool {
            switch (a, b) {
            case (.value(let x), .value(let y)): ByteString(x) == ByteString(y)
            case (.done, .done): true
            default: false
            }
        }
    }

    /// Creates the model.
    public init() {}

    /// The initial value of a partition's key.
    public var initialState: String { "" }

    /// One operation on the key.
    public func step(_ state: String, _ input: Input, _ output: Output?) -> String? {
        switch (input, output) {
        case (.get, nil): state
        case (.get, .value(let value)): ByteString(value) == ByteString(state) ? state : nil
        case (.put(_, let value), nil), (.put(_, let value), .done): value
        case (.append(_, let value), nil), (.append(_, let value), .done): state + value
        default: nil
        }
    }

    /// Distinguishes states by their bytes. The default implementation would use `String` equality.
    public func numberedStep(_ effects: [(input: Input, output: Output?)]) -> (_ state: Int, _ effect: Int) -> Int? {
        ByteStates().numberedStep(effects)
    }

    /// Each key is a partition.
    public func partition(of input: Input) -> String { ByteString(input.key).distinctName }

    /// Only gets are read-only.
    public func isReadOnly(_ input: Input, _ output: Output?) -> Bool {
        if case .get = input { true } else { false }
    }

    /// Each key holds a string.
    public func textOperation(_ input: Input, _ output: Output?) -> TextOperation? {
        switch (input, output) {
        case (.get, .value(let value)): .read(value)
        case (.put(_, let value), nil), (.put(_, let value), .done): .write(value)
        case (.append(_, let value), nil), (.append(_, let value), .done): .append(value)
        default: nil
        }
    }

    /// For example `append(x, "b")` or `get(x) → "ab"`.
    public func describe(_ input: Input, _ output: Output?) -> String {
        switch (input, output) {
        case (.get(let key), .value(let value)): "get(\(key)) → \(value.debugDescription)"
        case (.get(let key), _): "get(\(key)) → ?"
        case (.put(let key, let value), _): "put(\(key), \(value.debugDescription))\(output == nil ? " → ?" : "")"
        case (.append(let key, let value), _): "append(\(key), \(value.debugDescription))\(output == nil ? " → ?" : "")"
        }
    }

    /// For example `x is "ab"`. For long values, it shows where they start to differ.
    public func objection(in state: String, to input: Input, _ output: Output?) -> String {
        if case .value(let answer) = output, answer == state, ByteString(answer) != ByteString(state) {
            return "\(input.key) is \(spelledOut(state)) (the answer, \(spelledOut(answer)), has different bytes)"
        }
        let isLong = state.utf8.count > 60
        guard isLong, case .value(let answer) = output else {
            return "\(input.key) is \(shortened(state.debugDescription))"
        }
        let common = zip(state, answer).prefix { $0 == $1 }.count
        return
            "\(input.key) has \(state.count) characters and the answer has \(answer.count): the first \(common) agree, "
            + "then \(input.key) \(rest(of: state, common)) and the answer \(rest(of: answer, common))"
    }

    private func spelledOut(_ value: String) -> String {
        shortened("\"" + value.unicodeScalars.map { $0.escaped(asASCII: true) }.joined() + "\"")
    }

    private func rest(of value: String, _ start: Int) -> String {
        let rest = value.dropFirst(start)
        return rest.isEmpty ? "ends" : "continues with \(shortened(String(rest.prefix(40)).debugDescription, to: 30))"
    }

    /// The value in quotes.
    public func describe(state: String) -> String { state.debugDescription }
}

/// `KeyValueModel` with states that are equal only if their bytes are.
private struct ByteStates: Model {
    var initialState: ByteString { ByteString("") }

    func step(_ state: ByteString, _ input: KeyValueModel.Input, _ output: KeyValueModel.Output?) -> ByteString? {
        KeyValueModel().step(state.text, input, output).map(ByteString.init)
    }
}
