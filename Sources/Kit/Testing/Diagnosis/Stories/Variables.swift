import SimulatedWorld

extension Section {
    /// The variables of some servers as they were last read by a time, without Raft's and without constants.
    init(variablesOf servers: [ServerHistory], at time: VirtualTime, focus: Focus, _ importance: Importance) {
        self.init("Your variables:")
        for server in servers.prefix(3) where server.status(at: time).isRunning {
            guard let sample = server.samples.last(where: { $0.time <= time }) else { continue }
            let steps: [Transition] = server.group.servers.flatMap(\.steps).filter { !$0.isRestoration }
            let changed: Set<[String]> = Set(steps.flatMap(\.changes).map(\.property))
            let texts: [String] = sample.state.properties.filter { path, value in
                guard path.first != StateReader.inspection else { return false }
                if sample.state[path.dropLast()]?.isConfiguration == true { return path.last == ".number" }
                // A table that stays empty can be the mistake.
                return value.isCollection && value.children.isEmpty || changed.contains { path.starts(with: $0) }
            }.map { "\($0.name) = \(focus.text(of: $1, length: 130))" }
            if !texts.isEmpty { add("\(sample.words): \(texts.joined(separator: "; ").clipped(to: 800))", importance) }
        }
    }
}
