import Simulation

extension ChoiceBook.Name {
    /// Describes the choice, such as "how long S0's message to S1 takes".
    package func words(_ names: MachineNames) -> String {
        let first = topic.first.map { names[$0] } ?? ""
        let second = topic.second.map { names[$0] } ?? ""
        switch (purpose, topic.word) {
        case ("scheduler", "job"): return "which of \(first)'s tasks runs first"
        case ("scheduler", _): return "which machine runs first"
        case ("network", "time"), ("network", "delays request"): return "how long \(first)'s message to \(second) takes"
        case ("network", "silence"): return "when \(first) learns that \(second) does not reply"
        case ("network", "loses request"): return "whether \(first)'s request to \(second) is lost"
        case ("network", "loses reply"): return "whether \(first)'s reply to \(second) is lost"
        case ("network", "repeats request"): return "whether \(first)'s request to \(second) arrives twice"
        case ("network", _): return "how long \(first)'s reply to \(second) is delayed"
        case ("nemesis", _): return "whether \(first) crashes"
        case ("test", _): return "what the test does next"
        case ("adversary", _): return "what the adversary does with a message"
        case ("service", _): return "how long the service takes for an entry"
        case (let purpose, _) where purpose.hasPrefix("boot "):
            return "the number that \(purpose.split(separator: " ").last ?? "") draws from node.random"
        default: return "the conditions of the run"
        }
    }
}
