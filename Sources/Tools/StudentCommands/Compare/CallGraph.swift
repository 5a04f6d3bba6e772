import Weaving

/// Which functions of a reference call which, judged by their names. A name that several types use is resolved only if
/// the caller's own type has it, so a call can be missed.
struct CallGraph {
    private let functions: [SourceFunction]
    private let byMethod: [Substring: [SourceFunction]]

    init(_ functions: [SourceFunction]) {
        self.functions = functions
        byMethod = Dictionary(grouping: functions, by: \.method)
    }

    func callees(of caller: SourceFunction) -> [SourceFunction] {
        var callees: [SourceFunction] = []
        for (method, hasReceiver) in caller.calls {
            let all: [SourceFunction] = byMethod[method] ?? []
            let possible: [SourceFunction] = all.filter { $0 != caller && hasReceiver == ($0.type != caller.type) }
            let forMessage: [SourceFunction] = possible.filter { $0.message == caller.message }
            let found: [SourceFunction] = possible.count == 1 ? possible : forMessage
            if found.count == 1, !callees.contains(found[0]) { callees.append(found[0]) }
        }
        return callees
    }

    /// The function that decides what to do about a message, and not the one that merely passes it on.
    /// - Parameter message: such as `RequestVote` or `RequestVote.Reply`.
    func handler(of message: String) -> SourceFunction? {
        functions.filter { $0.message == message[...] }.max { $0.lines.count < $1.lines.count }
    }

    /// A function, its callees, and theirs.
    func reach(of function: SourceFunction) -> Set<SourceFunction> {
        let direct: [SourceFunction] = callees(of: function)
        return Set([function] + direct + direct.flatMap(callees))
    }
}

extension SourceFunction {
    private var fullName: Substring { name.prefix { $0 != "(" } }
    fileprivate var type: Substring { fullName.prefix { $0 != "." } }
    fileprivate var method: Substring { fullName.split(separator: ".").last ?? "" }
    private var code: [Substring] { text.map { $0.drop { $0 == " " } }.filter { !$0.hasPrefix("//") } }

    /// The type of its first parameter, if that is a request or a reply.
    fileprivate var message: Substring? {
        let words: [Substring] = (code.first ?? "").drop { $0 != "(" }.split { " (:,?)".contains($0) }
        return words.count > 2 && words[0] == "_" && ["request", "reply"].contains(words[1]) ? words[2] : nil
    }

    /// The names that its body follows with arguments or a closure.
    fileprivate var calls: [(method: Substring, hasReceiver: Bool)] {
        let body: Substring = code.joined(separator: " ").drop { $0 != "{" }
        return body.split { !$0.isLetter && !$0.isNumber && $0 != "_" }.compactMap { word in
            let before: Substring = body[..<word.startIndex]
            guard ["(", " {"].contains(where: body[word.endIndex...].hasPrefix) else { return nil }
            // A dot without a receiver begins an enum's case, as in `send(.snapshot(request))`.
            guard !["(.", "[.", ", .", ": .", "= .", "? .", "case .", "return ."].contains(where: before.hasSuffix)
            else { return nil }
            return (word, before.hasSuffix(".") && !before.hasSuffix("self.") && !before.hasSuffix("Self."))
        }
    }
}
