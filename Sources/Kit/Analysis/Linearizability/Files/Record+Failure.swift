extension Record {
    /// The first field with which a program says that an operation did not succeed, such as `"ok":false`.
    /// - Parameter hasOutput: whether `output` holds a value, which may be anything.
    func signOfFailure(hasOutput: Bool) -> (name: String, value: Datum)? {
        for (key, value) in entries {
            guard let name = key.name else { continue }
            var word: String { (value.name ?? value.edn).lowercased() }
            let isSign: Bool
            switch name {
            case "client", "op", "call", "end", "key", "value": continue
            case "output" where hasOutput: continue
            default:
                switch name.lowercased().filter(\.isLetter) {
                case "ok", "isok", "success", "successful", "succeeded", "done": isSign = ["false", "0"].contains(word)
                case "err", "error", "exception", "fail", "failed", "failure", "timedout":
                    isSign = !["nil", "false", "0", "", "ok", "none", "null"].contains(word)
                // A number is the length of the timeout.
                case "timeout": isSign = word == "true"
                // Programs have too many ways to name a failure here, so only a known success counts.
                case "status", "outcome":
                    let successes: [String] = ["ok", "success", "succeeded", "done", "completed", "true", "0", "nil"]
                    isSign = !successes.contains(word) && !(200...299).contains(Int(word) ?? 0)
                case "type", "result", "output":
                    isSign = ["false", "info", "unknown", "maybe"].contains(word) || Self.beginsLikeFailure(word)
                default: isSign = false
                }
            }
            if isSign { return (name, value) }
        }
        return nil
    }

    private static func beginsLikeFailure(_ word: String) -> Bool {
        ["fail", "err", "timeout", "timed"].contains(where: word.hasPrefix)
    }
}
