/// The keys, values, slots and indexes that a failure involves.
struct Subjects {
    /// Keys, values, and names such as a slot's.
    private(set) var texts: [String] = []
    /// A log index.
    private(set) var index: Int?
    /// A shard configuration's number. In a sharded run, the failure's `index` holds it instead of a log index.
    private(set) var configuration: Int?

    /// - Parameter steps: the violating step, or the calls that never returned.
    init(of failure: RecordValue, steps: [Step], in run: RecordedRun) {
        let message = failure["message"]?.text ?? ""
        var names: Set<String> = []
        for event in run.events where event.kind == .state {
            guard case .fields(let variables)? = event["state"] else { continue }
            for (name, value) in variables {
                // Collect the names of slots and instances, which are recorded as variables with structured values.
                if case .fields = value, name != "log", name != "nextIndex" { names.insert(name) }
                if name == "configuration" { configuration = failure["index"]?.number }
            }
        }
        if configuration == nil { index = failure["index"]?.number }
        // Strip dependency lists, such as "after a1 b0 c2", because the failure is not about those instances.
        let statement = message.replacing(/\safter(\s[a-z]\d+)+/, with: "")
        texts = names.filter(statement.containsWord).sorted()
        // An instance's name already includes its key in quotes, so do not add that key separately.
        texts += Self.quoted(in: message).filter { text in !texts.contains { $0.contains("'\(text)'") } }
        // A short result may equal the value of a single write, and so identify that write.
        texts += steps.prefix(1).flatMap(\.effects).compactMap { $0["output"]?.text }.filter { $0.count <= 48 }
        for event in steps.prefix(2).flatMap({ $0.effects + [$0.trigger].compactMap(\.self) }) {
            guard let call = run.operation(of: event)?.call, let key = call["key"]?.text else { continue }
            if NamedEvidence(of: failure).operations.isEmpty {
                texts += Self.suspects(in: event["output"]?.text, at: key, before: call, in: run)
            }
            texts += [call["value"]?.text, key].compactMap(\.self)
        }
        var seen: Set<String> = []
        texts = Array(texts.filter { !$0.isEmpty && seen.insert($0).inserted }.prefix(8))
    }

    static func quoted(in message: String) -> [String] {
        message.matches(of: /(?:^|[\s(])(?:'([^']+)'|"([^"]+)")/).compactMap { $0.1 ?? $0.2 }.map(String.init)
    }

    /// Guesses the culprits when a check names no operations: the first two values, written since the key's last put,
    /// that are missing from the result or duplicated in it.
    private static func suspects(in result: String?, at key: String, before read: RecordEvent, in run: RecordedRun)
        -> [String]
    {
        guard let result else { return [] }
        let writes = run.operations.sorted { $0.key < $1.key }.compactMap { _, operation -> RecordEvent? in
            let call = run.events[operation.call]
            let hasReturned = operation.answer.map { run.events[$0].line < read.line } ?? false
            return hasReturned && call["key"] == .text(key) && call["value"]?.text != nil ? call : nil
        }
        let current = writes[(writes.lastIndex { $0["op"] == .text("put") } ?? 0)...]
        let values = current.suffix(200).compactMap { $0["value"]?.text }
        return Array(values.filter { !$0.isEmpty && result.ranges(of: $0).count != 1 }.prefix(2))
    }
}
