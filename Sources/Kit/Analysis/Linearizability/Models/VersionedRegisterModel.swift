/// A map from keys to values with versions, as in MIT's key/value server. A put succeeds only if it names the key's
/// current version, and raises that version by one. Version 0 creates a key. Keys are independent, and keys and values
/// are compared as UTF-8 bytes.
public struct VersionedRegisterModel: Model {
    /// A request for one key.
    public enum Input: Hashable, Sendable {
        /// Reads the value and its version.
        case get(key: String)
        /// Replaces the value, if the key has this version.
        case put(key: String, value: String, version: Int)

        /// The key of the request.
        public var key: String {
            switch self {
            case .get(let key), .put(let key, _, _): key
            }
        }
    }

    /// A response.
    public enum Output: Hashable, Sendable {
        /// The value and version that `get` found.
        case value(String, version: Int)
        /// The key does not exist. A put gets this response only if its version is not 0.
        case noKey
        /// The put took effect.
        case done
        /// The put had no effect, because the key exists and has another version.
        case wrongVersion
        /// The put takes effect at most once, at any time after its call. That can be after its return, because a
        /// delayed copy of the request may still arrive. The client may go on with other operations.
        case maybe
    }

    /// The contents of one key.
    public struct State: Hashable, Sendable {
        let value: ByteString
        /// 0 while the key does not exist.
        let version: Int
    }

    /// Creates the model.
    public init() {}

    /// A key that does not exist.
    public var initialState: State { State(value: ByteString(""), version: 0) }

    /// Applies one operation to its key.
    public func step(_ state: State, _ input: Input, _ output: Output?) -> State? {
        switch (input, output) {
        case (.get, nil): state
        case (.get, .noKey): state.version == 0 ? state : nil
        case (.get, .value(let value, let version)):
            version > 0 && state == State(value: ByteString(value), version: version) ? state : nil
        case (.put(_, let value, state.version), _):
            isReadOnly(input, output) ? nil : State(value: ByteString(value), version: state.version + 1)
        case (.put, nil), (.put, .maybe): state
        case (.put, .noKey): state.version == 0 ? state : nil
        case (.put, .wrongVersion): state.version > 0 ? state : nil
        default: nil
        }
    }

    /// Each key is a partition.
    public func partition(of input: Input) -> String { ByteString(input.key).distinctName }

    /// Gets and rejected puts are read-only.
    public func isReadOnly(_ input: Input, _ output: Output?) -> Bool {
        if case .get = input { true } else { output != nil && output != .done && output != .maybe }
    }

    /// For example `put(x, "b", version 1) → maybe` or `get(x) → "b", version 2`.
    public func describe(_ input: Input, _ output: Output?) -> String {
        let response =
            switch output {
            case .value(let value, let version): "\(quoted(value)), version \(version)"
            case .noKey: "no key"
            case .done: "ok"
            case .wrongVersion: "wrong version"
            case .maybe: "maybe"
            case nil: "?"
            }
        return switch input {
        case .get(let key): "get(\(key)) → \(response)"
        case .put(let key, let value, let version):
            "put(\(key.isEmpty ? "" : key + ", ")\(quoted(value)), version \(version)) → \(response)"
        }
    }

    /// For example `x is "b", version 2`.
    public func objection(in state: State, to input: Input, _ output: Output?) -> String {
        (input.key.isEmpty ? "the key" : input.key)
            + (state.version == 0 ? " does not exist" : " is \(describe(state: state))")
    }

    /// For example `"b", version 2`.
    public func describe(state: State) -> String {
        state.version == 0 ? "no key" : "\(quoted(state.value.text)), version \(state.version)"
    }

    /// Quotes and shortens a value, so that the version stays visible.
    private func quoted(_ value: String) -> String { shortened(value.debugDescription, to: 30) }
}
