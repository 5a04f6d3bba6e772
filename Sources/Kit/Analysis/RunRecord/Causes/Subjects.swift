/// The keys, values, slots and indexes that a failure involves.
struct Subjects {
    /// Keys, values, and names such as a slot's: those that the check has named, or else those in its message.
    private(set) var texts: [String]
    /// Whether the check has named them. Operations on anything else are then irrelevant.
    let areNamed: Bool
    /// A log index.
    private(set) var index: Int?
    /// A shard configuration's number. In a sharded run, the failure's `index` holds it instead of a log index.
    private(set) var configuration: Int?

    init(of failure: RecordValue, variables: Set<String>, in run: RecordedRun) {
        texts = failure["subjects"]?.list?.compactMap(\.text) ?? []
        if texts.isEmpty {
            texts = NamedEvidence(of: failure).operations.compactMap { run.operations[$0] }
                .compactMap { run.events[$0.call]["key"]?.text }
        }
        areNamed = !texts.isEmpty
        if variables.contains("configuration") {
            configuration = failure["index"]?.number
        } else {
            index = failure["index"]?.number
        }
        if !areNamed { texts = Self.texts(in: failure["message"]?.text ?? "", variables: variables) }
        tidy()
    }

    private static func texts(in message: String, variables: Set<String>) -> [String] {
        // Strip dependency lists, such as "after a1 b0 c2", because the failure is not about those instances.
        let statement: String = message.replacing(/\safter(\s[a-z]\d+)+/, with: "")
        // Slots and instances are the variables that have numbers.
        let names: [String] = variables.filter { $0.contains(where: \.isNumber) && statement.containsWord($0) }.sorted()
        let quoted: [String] = message.matches(of: /(?:^|[\s(])(?:'([^']+)'|"([^"]+)")/).compactMap { $0.1 ?? $0.2 }
            .map(String.init)
        // An instance's name already includes its key in quotes, so do not add that key separately.
        return names + quoted.filter { text in !names.contains { $0.contains("'\(text)'") } }
    }

    /// Adds the keys and values of the violating step, or of the calls that never returned.
    mutating func addOperations(of steps: [Step], in run: RecordedRun) {
        guard !areNamed else { return }
        // A short result may equal the value of a single write, and so identify that write.
        texts += steps.prefix(1).flatMap(\.effects).compactMap { $0["output"]?.text }.filter { $0.count <= 48 }
        for event in steps.prefix(2).flatMap({ $0.effects + [$0.trigger].compactMap(\.self) }) {
            guard let call = run.operation(of: event)?.call, let key = call["key"]?.text else { continue }
            texts += Self.suspects(in: event["output"]?.text, at: key, before: call, in: run)
            texts += [call["value"]?.text, key].compactMap(\.self)
        }
        tidy()
    }

    private mutating func tidy() {
        var seen: Set<String> = []
        texts = Array(texts.filter { !$0.isEmpty && seen.insert($0).inserted }.prefix(8))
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
