import Foundation

/// Finds the messages and operations that a failure names by their IDs.
struct NamedEvidence {
    let messages: [Int]
    let operations: [Int]
    private let machines: [String]

    /// An operation can retry for ever, so only this many of its arrivals and losses are shown.
    private static let mostAttempts: Int = 6

    init(of failure: RecordValue) {
        messages = failure["messages"]?.list?.compactMap(\.number) ?? []
        machines = failure["on"]?.list?.compactMap(\.text) ?? []
        operations = failure["operations"]?.list?.compactMap(\.number) ?? []
    }

    /// The arrival or loss of each message.
    func stepsOfMessages(among steps: [Step]) -> [Int] {
        messages.compactMap { id in
            steps.lastIndex { $0.message?.id == id } ?? steps.lastIndex { $0.sent.contains { $0.id == id } }
        }
    }

    /// The steps that explain why a step's message was sent: the sending step and, for a request, the sender's most
    /// recent reply from the same peer.
    func origins(of step: Step, among steps: [Step]) -> [Int] {
        guard let message = step.message, messages.contains(message.id), let sender = step.sources.first else {
            return []
        }
        if message.isReply { return [sender] }
        let reply: Int? = steps[...sender].lastIndex {
            $0.machine == message.from && $0.peer == message.to && $0.kind == .receive && !$0.isRequest
        }
        return [sender, reply].compactMap(\.self)
    }

    /// An operation's call, attempts and return, the most telling first.
    func steps(ofOperation id: Int, about subjects: [String], among steps: [Step], in run: RecordedRun) -> [Int] {
        guard let (call, answer) = run.operations[id] else { return [] }
        let ends: [Int] = [call, answer].compactMap { event in
            event.flatMap { event in steps.firstIndex { $0.lines.contains(run.events[event].line) } }
        }
        // The record does not link requests to operations, so take every request that the client sent during the
        // operation.
        let requests: [RecordedRun.Message] = run.events[call..<(answer ?? run.events.count)]
            .filter { $0.kind == .send && $0.machine == run.events[call].machine }.compactMap(run.message)
        let ids: Set<Int> = Set(requests.map(\.id))
        let attempts: [Int] = steps.indices.filter { index in
            guard let message = steps[index].message, ids.contains(message.request ?? message.id) else { return false }
            // Skip delivered replies, because the request's step already shows them.
            return steps[index].isRequest || steps[index].kind == .lost
        }
        // The other requests are for other keys, or only locate a server.
        var own: [Int] = attempts.filter { steps[$0].request.map { subjects.contains(where: $0.mentions) } == true }
        let named: [Int] = own.filter { machines.contains(steps[$0].request?.to ?? "") }
        if !named.isEmpty { own = named }
        if own.isEmpty { own = attempts.filter { steps[$0].message?.rpc == requests.last?.rpc } }
        let arrivals: [Int] = own.filter { steps[$0].isRequest }
        // Keep the arrivals that had an effect. If none shows one, as in labs that record no state, keep them all.
        let showsEffects: Bool = arrivals.contains { steps[$0].hasEffect }
        let effective: [Int] = arrivals.filter { steps[$0].hasEffect || !showsEffects }
        let executed: Set<Int?> = Set(effective.map { steps[$0].message?.id })
        let lostReplies: [Int] = own.filter { executed.contains(steps[$0].message?.request) }
        let preferred: [Int] = StepSelector.fromBothEnds((effective + lostReplies).sorted())
        // Each outcome is shown once before any is repeated.
        var outcomes: Set<Int> = []
        let distinct: [Int] = preferred.sorted().filter {
            outcomes.insert(steps[$0].shape).inserted
        }
        var seen: Set<Int> = []
        let ranked: [Int] = Array(arrivals.suffix(1)) + distinct + preferred
        let shown: [Int] = Array(ranked.filter { seen.insert($0).inserted }.prefix(Self.mostAttempts))
        return answer == nil
            ? ends + shown : Array(shown.prefix(1)) + ends.suffix(1) + shown.dropFirst() + ends.dropLast()
    }

    /// The lines that must be read even if the record is too long to be read in full.
    /// - Parameter starts: the offset of each line, and of the record's end.
    func lines(in record: [UInt8], starts: [Int]) -> [Range<Int>] {
        func lines(with id: Int, of kinds: [RecordKind?]) -> [Int] {
            Self.lines(containing: "\"id\":\(id)", in: record, starts: starts).filter { line in
                let event: RecordEvent? = RecordEvent(record[starts[line]..<starts[line + 1] - 1])
                return event?["id"]?.number == id && kinds.contains(event?.kind)
            }
        }
        // Also read the preceding lines, so that a changed variable can be shown with its old value.
        let ofMessages: [Range<Int>] = messages.flatMap { lines(with: $0, of: [.send, .receive, .lost]) }
            .map { max(0, $0 - 400)..<$0 + 50 }
        return ofMessages
            + operations.flatMap { id -> [Range<Int>] in
                let ends: [Int] = lines(with: id, of: [.call, .answer])
                guard let call = ends.first else { return [] }
                let end: Int = (ends.dropFirst().first ?? call + 3000) + 1
                return [max(0, call - 400)..<min(end, call + 3000), max(call, end - 3000)..<end]
            }
    }

    /// The lines in which `text` occurs without a digit after it. `strstr` is many times faster than parsing them.
    static func lines(containing text: String, in record: [UInt8], starts: [Int]) -> [Int] {
        (record + [0]).withUnsafeBytes { bytes in
            guard let base = bytes.bindMemory(to: CChar.self).baseAddress else { return [] }
            var found: [Int] = []
            var line: Int = 0
            while let match = strstr(base + starts[line], text) {
                while line < starts.count, starts[line] <= UnsafePointer(match) - base { line += 1 }
                guard line < starts.count else { break }
                if !(0x30...0x39).contains(match[text.utf8.count]) { found.append(line - 1) }
            }
            return found
        }
    }
}
