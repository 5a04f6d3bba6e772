/// Explains a verdict as prose, as a text timeline, or as a web page.
///
/// ```swift
/// let explanation = Explanation(of: try check(history, model), history, model)
/// print(explanation.words)
/// print(explanation.timeline())
/// try explanation.page(title: "Lab 3A").write(toFile: "page.html", atomically: true, encoding: .utf8)
/// ```
///
/// The output for a given verdict is the same on every machine.
package struct Explanation<Object: Model>: Sendable {
    /// One operation of the history.
    package typealias Entry = ClientOperation<Object.Input, Object.Output>

    let verdict: Verdict
    let history: [Entry]
    let model: Object
    let marks: [TimeMark]
    let unit: TimeUnit
    /// Names for the words and the text timeline, by the clients' numbers.
    package var clientNames: [Int: String] = [:]
    /// The words for the verdict `undecided`.
    package var doubt: String =
        "The checker used up its budget of steps before it found or ruled out a valid order. "
        + "A larger budget may decide it."

    /// - Parameters:
    ///   - verdict: the checker's verdict.
    ///   - history: the history that was checked.
    ///   - model: the model of the object.
    ///   - marks: other events to show on the time axis.
    ///   - unit: how times are written.
    package init(
        of verdict: Verdict, _ history: [Entry], _ model: Object, marks: [TimeMark] = [], unit: TimeUnit = .plain
    ) {
        self.verdict = verdict
        self.history = history
        self.model = model
        self.marks = marks
        self.unit = unit
    }

    /// The verdict and its reasons, in a few lines of prose.
    package var words: String {
        switch verdict {
        case .linearizable(let orders): describeSuccess(orders)
        case .notLinearizable(let evidence): contradiction(evidence) + wordsOfRefusedPut + "\n" + deadEnd(evidence)
        case .undecided: doubt
        }
    }

    private func describeSuccess(_ orders: [String: [Int]]) -> String {
        let placed = orders.values.map(\.count).reduce(0, +)
        let left = history.count - placed
        let operations = placed == 1 ? "1 operation has" : "\(placed) operations have"
        let hasMaybes = history.contains { $0.end != nil && model.direct?.isIndefinite($0.output) == true }
        let kind = hasMaybes ? "with an unknown outcome" : "that never returned"
        let open = left == 0 ? "" : " \(left) \(kind) \(left == 1 ? "is" : "are") left out, which is allowed."
        return "\(operations) an order that explains every answer.\(open)"
    }

    // MARK: - Describing operations

    /// For example `client 3's get(x) → "ab"`.
    func name(_ place: Int) -> String { "\(client(of: place))'s \(describeOperation(place))" }

    /// For example `client 3`.
    func client(of place: Int) -> String {
        clientNames[history[place].client].map(printable) ?? "client \(history[place].client)"
    }

    /// For example `get(x) → "ab"`.
    func describeOperation(_ place: Int, limit: Int = 72) -> String {
        printable(shortened(model.describe(history[place].input, history[place].output), to: limit))
    }

    /// For example `at 40`.
    func at(_ time: Int) -> String { "at \(unit.describe(time))" }

    func isReadOnly(_ place: Int) -> Bool { model.isReadOnly(history[place].input, history[place].output) }

    /// The state after a valid order of one partition.
    func state(after order: some Sequence<Int>) -> Object.State {
        // A step copies a key's whole value, which would take quadratic time for many appends.
        if model is KeyValueModel, let state = text(after: order) as? Object.State { return state }
        return order.reduce(model.initialState) { model.step($0, history[$1].input, history[$1].output) ?? $0 }
    }

    private func text(after order: some Sequence<Int>) -> String {
        order.reduce(into: "") { text, place in
            switch model.textOperation(history[place].input, history[place].output) {
            case .write(let value): text = value
            case .append(let value): text += value
            case .read, nil: break
            }
        }
    }
}

/// Explanations of a history that is not linearizable.
extension Explanation {
    /// A put that was reported as refused, and a get in the violation's core that nevertheless read the put's value.
    package var refusedPut: (put: Int, get: Int)? {
        guard case .notLinearizable(let evidence) = verdict, let model = model as? VersionedRegisterModel,
            let history = history as? [VersionedRegisterModel.Entry]
        else { return nil }
        return evidence.core.lazy.compactMap { get in
            model.refusedPut(seenBy: history[get], in: history).map { ($0, get) }
        }.first
    }

    private var wordsOfRefusedPut: String {
        guard let (put, get) = refusedPut else { return "" }
        return " The value and version that \(client(of: get)) read match \(name(put)), which returned "
            + "\(at(end(put))). A refused put must have no effect; one that may have taken effect must return maybe."
    }

    /// Explains why the core is not linearizable, starting from its last operation to return.
    private func contradiction(_ evidence: Evidence) -> String {
        guard evidence.isMinimal || model is LockModel else {
            return "\(interval(evidence.stuck)). The answers before it have a valid order, but no order also explains "
                + "this one. No short proof was found, so only the nearest updates are shown."
        }
        let last = evidence.core.max { (end($0), $0) < (end($1), $1) } ?? evidence.stuck
        let others = evidence.core.filter { $0 != last }.sorted { (end($0), $0) < (end($1), $1) }
        let earlier = others.filter { end($0) < history[last].call }
        if others.isEmpty { return impossibleAnswer(last, in: evidence.partition) }
        let brokenRule = model.direct?.brokenRule(in: evidence.core.map { history[$0] })
        let called: String = interval(last)
        guard others.count <= 3 else {
            return "\(called), when \(others.count) other operations of the core had returned, the last of them "
                + "\(name(others[others.count - 1])) (\(at(end(others[others.count - 1])))). "
                + "No order explains all their answers, but an order exists if any one of them is left out."
        }
        if earlier.count < others.count {
            return contradiction(last, others) + (brokenRule.map { " " + sentence($0) } ?? "")
        }
        return "\(called), although " + list(others.map { "\(name($0)) had returned \(at(end($0)))" })
            + ": \(brokenRule ?? rule(last, earlier))"
    }

    private func interval(_ place: Int) -> String {
        "\(sentence(name(place))) was called \(at(history[place].call)) and returned \(at(end(place)))"
    }

    private func rule(_ last: Int, _ earlier: [Int]) -> String {
        if !isReadOnly(last) { return "it must take effect after everything that had finished before it began." }
        let reads = earlier.filter(isReadOnly)
        if reads.count == earlier.count { return "a read must see everything that an earlier read has seen." }
        let seen = reads.isEmpty ? "" : ", and what earlier reads saw"
        return "it must see everything that had finished before it began\(seen)."
    }

    /// Explains a core in which some operations overlap the last one.
    private func contradiction(_ last: Int, _ others: [Int]) -> String {
        let overlapping = others.filter { end($0) >= history[last].call }
        let earlier = others.filter { end($0) < history[last].call }
        let before =
            earlier.isEmpty
            ? "" : " It had to come after \(list(earlier.map { "\(name($0)) (returned \(at(end($0))))" }))."
        return "\(sentence(name(last))) returned \(at(end(last))) and overlaps "
            + list(overlapping.map { "\(name($0)) (\(unit.number(history[$0].call)) to \(unit.number(end($0))))" })
            + ", but no order of them explains all their answers.\(before)"
    }

    /// Explains a response that no order of the other operations can produce.
    private func impossibleAnswer(_ last: Int, in partition: String) -> String {
        let end = end(last)
        if let (cause, isOnly) = laterCause(of: last, in: partition) {
            let source: String = (isOnly ? "" : "a later operation such as ") + name(cause)
            return
                "\(sentence(name(last))) returned \(at(end)), but only \(source) could produce that answer, and "
                + "it was called \(at(history[cause].call)): an operation cannot take effect before it is called."
        }
        return
            "\(sentence(name(last))) returned \(at(end)), but no order of the operations called by then gives that "
            + "answer."
    }

    /// Finds an update that was called after the operation returned, but would otherwise explain its result.
    /// - Returns: that update, and whether the result is known to be impossible without it.
    private func laterCause(of last: Int, in partition: String) -> (place: Int, isOnly: Bool)? {
        let updates: [Int] = history.indices.filter { place in
            place != last && !isReadOnly(place) && model.partition(of: history[place].input) == partition
        }
        func isLater(_ place: Int) -> Bool { history[place].call > end(last) }
        var steps: Int = explanationBudget(for: updates.count)
        func explain(by updates: [Int]) -> Attempt {
            let optional: [Entry] = updates.map {
                Entry(client: 0, input: history[$0].input, output: nil, call: history[$0].call, end: nil)
            }
            let answer = Entry(
                client: 0, input: history[last].input, output: history[last].output, call: .max, end: .max)
            return attempt(optional + [answer], model, steps: &steps)
        }
        guard updates.contains(where: isLater), case .explained(let order) = explain(by: updates),
            let used = order.filter({ $0 < updates.count }).map({ updates[$0] }).last(where: isLater)
        else { return nil }
        let twins: [Int] = updates.filter { isLater($0) && history[$0].input == history[used].input }
        let cause: Int = twins.min { history[$0].call < history[$1].call } ?? used
        return (cause, explain(by: updates.filter { $0 != cause }).isUnexplained == true)
    }

    /// Describes the end of the longest valid prefix, and the operation that cannot follow it.
    private func deadEnd(_ evidence: Evidence) -> String {
        let stuck = history[evidence.stuck]
        let state: Object.State = state(after: evidence.longestPrefix)
        let count = evidence.longestPrefix.count
        let last = evidence.longestPrefix.last.map { ", the last of them \(name($0))" } ?? ""
        let beginning =
            count == 0
            ? "No operation can come first:"
            : "The longest valid order has \(count) operation\(count == 1 ? "" : "s")\(last):"
        let place = "\(name(evidence.stuck)), the next to return (\(at(end(evidence.stuck))))"
        guard model.step(state, stuck.input, stuck.output) == nil else {
            return "\(beginning) with \(place), no valid order exists for the remaining operations."
        }
        let objection = printable(shortened(model.objection(in: state, to: stuck.input, stuck.output), to: 240))
        return "\(beginning) at that point \(objection), so \(place), doesn't fit."
    }

    private func end(_ place: Int) -> Int { history[place].end ?? .max }
}

private func sentence(_ text: String) -> String { text.prefix(1).uppercased() + text.dropFirst() }

/// For example `a, b and c`.
private func list(_ words: [String]) -> String {
    guard words.count > 1 else { return words.first ?? "" }
    return words.dropLast().joined(separator: ", ") + " and " + words[words.count - 1]
}

/// Escapes control characters, so that a newline or escape sequence in a client's key cannot corrupt the output.
package func printable(_ text: String) -> String {
    text.unicodeScalars.reduce(into: "") { result, scalar in
        let isControl = scalar.properties.generalCategory == .control
        result += isControl ? scalar.escaped(asASCII: true) : String(scalar)
    }
}
