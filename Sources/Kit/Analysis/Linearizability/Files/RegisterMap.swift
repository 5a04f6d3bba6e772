/// The compare-and-set registers of a history file: one, or one for each key, holding any EDN or JSON values.
///
/// Keys and values are numbered, so that each register is a `CompareAndSetRegister`. Value 0 is the initial one.
public struct RegisterMap: Model {
    /// A request to one register.
    public struct Input: Hashable, Sendable {
        /// An index into `keys`; nil if the history has only one register.
        public let key: Int?
        /// The request, whose numbers are indices into `values`.
        public let request: CompareAndSetRegister.Input
    }

    /// The answer, whose number is an index into `values`.
    public typealias Output = CompareAndSetRegister.Output

    /// The keys, in EDN.
    public let keys: [String]
    /// The values, in EDN.
    public let values: [String]

    /// The initial value.
    public var initialState: Int? { 0 }

    /// One operation on one register.
    public func step(_ state: Int?, _ input: Input, _ output: Output?) -> Int?? {
        CompareAndSetRegister().step(state, input.request, output)
    }

    /// Each key is a partition.
    public func partition(of input: Input) -> String { input.key.map { ByteString(keys[$0]).distinctName } ?? "" }

    /// Reads and failed compare-and-set operations are read-only.
    public func isReadOnly(_ input: Input, _ output: Output?) -> Bool {
        CompareAndSetRegister().isReadOnly(input.request, output)
    }

    /// Treats reads and writes as operations on the digits of a value's index. The initial value is the empty string.
    public func textOperation(_ input: Input, _ output: Output?) -> TextOperation? {
        switch CompareAndSetRegister().textOperation(input.request, output) {
        case .read("0"): .read("")
        case .write("0"): .write("")
        case let operation: operation
        }
    }

    /// For example `read → 3` or `cas(key 7, 3, 4) → ok`.
    public func describe(_ input: Input, _ output: Output?) -> String {
        func call(_ name: String, _ arguments: Int...) -> String {
            let words = (input.key.map { ["key \(keys[$0])"] } ?? []) + arguments.map { values[$0] }
            return words.isEmpty ? name : "\(name)(\(words.joined(separator: ", ")))"
        }
        let request =
            switch input.request {
            case .read: call("read")
            case .write(let value): call("write", value)
            case .compareAndSet(let old, let new): call("cas", old, new)
            }
        return switch output {
        case nil: "\(request) → ?"
        case .done: request
        case .value(let value): "\(request) → \(describe(state: value))"
        case .matched(let isMatch): "\(request) → \(isMatch ? "ok" : "failed")"
        }
    }

    /// For example `the value is 3`.
    public func objection(in state: Int?, to input: Input, _ output: Output?) -> String {
        "the value is \(shortened(describe(state: state)))"
    }

    /// The value in EDN.
    public func describe(state: Int?) -> String { values[state ?? 0] }
}

extension RegisterMap {
    /// Suggests a reading option, if the violation could be caused by a wrong assumption about the file.
    /// - Parameters:
    ///   - core: the operations that can't be explained, as in `Evidence`.
    ///   - history: the history.
    /// - Returns: one or two sentences, or nil if no option is relevant.
    package func hint(forCore core: [Int], of history: [ClientOperation<Input, Output>]) -> String? {
        let reads = core.compactMap { if case .value(let value) = history[$0].output { value } else { nil } }
        if reads.contains(where: { values[$0] == "nil" }) {
            return "A read of nil means that the register was empty. To ignore such reads, as Knossos does, "
                + "pass --nil-reads unknown."
        }
        guard core.count == 1, let value = reads.first else { return nil }
        let firstRead = history.firstIndex {
            $0.input == history[core[0]].input && $0.output != nil
        }
        guard firstRead == core[0] else { return nil }
        return
            "Registers start as \(quoted(values[0])). If this one started as \(quoted(values[value])), pass --initial."
    }
}
