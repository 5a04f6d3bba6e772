import Harness

/// The operations of a run, and the checks of values against them.
///
/// Each append adds a letter of its own, so a value shows which appends took effect, how often, and in which order.
struct WarmupHistory {
    /// The number of the server's machine.
    let server: Int
    var operations: [WarmupOperation] = []

    var keys: [String] { operations.map(\.key).uniqued() }
    var pending: [WarmupOperation] { operations.filter { !$0.hasReturned } }

    func appends(to key: String) -> [WarmupOperation] { operations.filter { $0.key == key && $0.letter != nil } }

    /// The letters of the appends to a key that have returned.
    func returned(at key: String) -> [Character] { appends(to: key).filter(\.hasReturned).compactMap(\.letter) }

    /// Checks the server's value of a key. Returns nil if it is correct.
    func failure(ofStored value: String, at key: String) -> LabFailure? {
        for append in appends(to: key) {
            if append.executions > 1 { return duplicate(append, in: value).showing(operations: [append.recordNumber]) }
            if append.hasReturned, append.executions == 0 {
                return loss(of: append, from: value).showing(operations: [append.recordNumber])
            }
        }
        guard let flaw = flaw(of: value, at: key, required: []) else { return nil }
        return LabFailure(
            .unexpectedValue, nodes: [server], message: "S0's value of \(oneLine(key)) is \(oneLine(value)). \(flaw)",
            question: "Does the server add the request's text, unchanged, to the end of the value of that key?")
    }

    /// Checks the result of a get. Returns nil if it is correct.
    func failure(ofResult value: String, of get: WarmupOperation) -> LabFailure? {
        flaw(of: value, at: get.key, required: get.predecessors).map { flaw in
            LabFailure(
                .unexpectedValue, nodes: [get.client.machine, server],
                message: "\(get.client.name)'s \(get.call) returned \(oneLine(value)). \(flaw)",
                question: "Does every get ask the server, and return the value in the server's reply?",
                picture: get.picture
            ).showing(operations: [get.recordNumber])
        }
    }

    func failure(ofStuck operation: WarmupOperation, after limit: Duration) -> LabFailure {
        LabFailure(
            .clerkStuck, nodes: [operation.client.machine, server],
            message:
                "\(operation.client.name)'s \(operation.call) has not returned after \(limit.components.seconds) s.",
            question: operation.requests > 3
                ? "Does the server reply to every request, including a duplicate? Is the clerk's timeout longer than "
                    + "a round trip, which can take 50 ms?"
                : "Does the clerk pass a short timeout to call, and send the request again when call returns nil?",
            picture: operation.picture
        ).showing(operations: [operation.recordNumber])
    }

    /// - Parameter required: the letters that the value must have.
    private func flaw(of value: String, at key: String, required: [Character]) -> String? {
        let appends = appends(to: key)
        var seen: [Character] = []
        for letter in value {
            guard let append = appends.first(where: { $0.letter == letter }) else {
                return "No client appended \(oneLine(String(letter))) to this key."
            }
            if seen.contains(letter) { return "It has \"\(letter)\" twice, but that was appended once." }
            if let earlier = append.predecessors.first(where: { !seen.contains($0) }) {
                return "\"\(earlier)\" must come before \"\(letter)\", because its append had already returned."
            }
            seen.append(letter)
        }
        return required.first { !seen.contains($0) }.map { "It lacks \"\($0)\", whose append had already returned." }
    }

    private func duplicate(_ append: WarmupOperation, in value: String) -> LabFailure {
        let question =
            if append.sawCrashAfterExecution {
                "S0 crashed in between. Does it save the IDs of executed requests together with the values?"
            } else if append.requests == 1, !append.sharedItsClerk {
                "The clerk sent only one request. Does the handler change the value in two places?"
            } else {
                "A clerk that gets no reply must send its request again, although the server may have executed it. "
                    + "Does every copy of a request carry the same ID? Does the server skip an ID that it has executed?"
            }
        return LabFailure(
            .duplicateAppend, nodes: [append.client.machine, server],
            message: "\(append.client.name) called \(append.call) once, but S0 executed it twice. "
                + "The value of \(oneLine(append.key)) is now \(oneLine(value)).",
            question: question, picture: append.picture)
    }

    private func loss(of append: WarmupOperation, from value: String) -> LabFailure {
        let facts = "\(append.client.name)'s \(append.call) returned, but"
        let state = "S0's value of \(oneLine(append.key)) is \(oneLine(value))."
        if append.sawCrash, append.wasExecuted {
            return LabFailure(
                .notDurable.asHarm, nodes: [append.client.machine, server],
                message: "\(facts) after a restart \(state)",
                question: "Does the server save its state to node.disk before it replies? Does init load that state?",
                picture: append.picture)
        }
        let question =
            if append.wasExecuted {
                "Does a later append overwrite this one? A value that was read before an await can be out of date."
            } else {
                "Does the clerk retry until it gets a reply? Can two appends, perhaps of different clerks, get the "
                    + "same ID?"
            }
        return LabFailure(
            .lostAppend, nodes: [append.client.machine, server], message: "\(facts) \(state)", question: question,
            picture: append.picture)
    }
}
