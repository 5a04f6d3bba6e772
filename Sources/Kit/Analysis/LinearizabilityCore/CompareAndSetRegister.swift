/// A register with read, write and compare-and-set, as in Jepsen's histories of etcd. Its initial value is nil.
public struct CompareAndSetRegister: Model {
    /// A request to the register.
    public enum Input: Hashable, Sendable {
        /// Reads the value.
        case read
        /// Replaces the value.
        case write(Int)
        /// Sets the value to `new` if it is `old`.
        case compareAndSet(old: Int, new: Int)
    }

    /// A response.
    public enum Output: Hashable, Sendable {
        /// The value that `read` found.
        case value(Int?)
        /// The write has completed.
        case done
        /// Whether `compareAndSet` found what it expected.
        case matched(Bool)
    }

    /// Creates the model.
    public init() {}

    /// The register is initially nil.
    public var initialState: Int? { nil }

    /// Applies one operation. A compare-and-set with an unknown response may have succeeded or failed.
    public func step(_ state: Int?, _ input: Input, _ output: Output?) -> Int?? {
        switch (input, output) {
        case (.read, nil): state
        case (.read, .value(let value)): value == state ? .some(state) : nil
        case (.write(let value), nil), (.write(let value), .done): .some(value)
        case (.compareAndSet(let old, let new), nil): state == old ? .some(new) : .some(state)
        case (.compareAndSet(let old, let new), .matched(true)): state == old ? .some(new) : nil
        case (.compareAndSet(let old, _), .matched(false)): state == old ? nil : .some(state)
        default: nil
        }
    }

    /// Reads and failed compare-and-set operations are read-only.
    public func isReadOnly(_ input: Input, _ output: Output?) -> Bool {
        switch input {
        case .read: true
        case .compareAndSet: output == .matched(false)
        case .write: false
        }
    }

    /// Treats reads and writes as operations on the digits of the value. The initial value is the empty string.
    public func textOperation(_ input: Input, _ output: Output?) -> TextOperation? {
        switch (input, output) {
        case (.read, .value(let value)): .read(value.map(String.init) ?? "")
        case (.write(let value), nil), (.write(let value), .done): .write(String(value))
        default: nil
        }
    }

    /// For example `read → 3` or `cas(3, 4) → failed`.
    public func describe(_ input: Input, _ output: Output?) -> String {
        switch (input, output) {
        case (.read, .value(let value)): "read → \(value.map(String.init) ?? "nil")"
        case (.read, _): "read → ?"
        case (.write(let value), _): "write(\(value))\(output == nil ? " → ?" : "")"
        case (.compareAndSet(let old, let new), .matched(let isMatch)):
            "cas(\(old), \(new)) → \(isMatch ? "ok" : "failed")"
        case (.compareAndSet(let old, let new), _): "cas(\(old), \(new)) → ?"
        }
    }

    /// For example `the value is 3`.
    public func objection(in state: Int?, to input: Input, _ output: Output?) -> String {
        "the value is \(describe(state: state))"
    }

    /// The number, or `nil`.
    public func describe(state: Int?) -> String { state.map(String.init) ?? "nil" }
}
