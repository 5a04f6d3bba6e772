extension CustomCluster {
    /// Cuts the links between machines on different sides, until `heal()`. A machine on no side keeps its links. The
    /// cuts of earlier calls remain, so call `heal()` first to replace a partition.
    /// - Parameter sides: the names of servers and clients, such as `[["S0", "C0"], ["S1", "S2"]]`.
    public func partition(_ sides: [[String]]) {
        let groups: [[Int]] = sides.map { $0.compactMap { machine(named: $0, in: "partition(_:)") } }
        guard world.accepts(sides.count > 1, "name at least two sides, or use isolate(_:)."),
            world.reduction == nil || !world.leavesOut("partitions")
        else { return }
        let earlier: String = earlierCuts(within: groups)
        recordLinks("partition " + sides.map { $0.joined(separator: ", ") }.joined(separator: " | ") + earlier)
        let all: [Int] = groups.flatMap(\.self)
        for machine in all {
            cut(machine, from: all.filter { other in !groups.contains { $0.contains(machine) && $0.contains(other) } })
        }
    }

    /// Cuts all links of a server or a client, until `heal()`.
    public func isolate(_ name: String) {
        guard let machine = machine(named: name), world.reduction == nil || !world.leavesOut("partitions") else {
            return
        }
        world.simulator.trace.record(.cutOff, subject: machine)
        isolated.append(machine)
        cut(machine, from: Array(world.names.numbers))
    }

    /// Restores all links.
    public func heal() {
        recordLinks("no partition, and every link is up")
        isolated = []
        for from in world.names.numbers {
            for to in world.names.numbers { world.network.setLink(from: from, to: to, isUp: true) }
        }
    }

    func cut(_ machine: Int, from others: [Int]) {
        for other in others where other != machine {
            world.network.setLink(from: machine, to: other, isUp: false)
            world.network.setLink(from: other, to: machine, isUp: false)
        }
    }

    /// Describes the links that are down although their ends are on one side; empty if there are none.
    private func earlierCuts(within sides: [[Int]]) -> String {
        let pairs: [String] = sides.flatMap { side in
            side.flatMap { from in
                side.filter { $0 != from && !world.network.isLinkUp(from: from, to: $0) }.compactMap { to in
                    let isMutual: Bool = !world.network.isLinkUp(from: to, to: from)
                    if isMutual, from > to { return nil }
                    return "\(world.names[from]) \(isMutual ? "and" : "to") \(world.names[to])"
                }
            }
        }
        return pairs.isEmpty ? "" : ", but these links are still cut: " + pairs.uniqued().joined(separator: "; ")
    }

    private func recordLinks(_ change: String) {
        world.simulator.trace.record(.linksChanged, subject: MachineNames.tester, text: change)
    }

    /// Ends the run unless exactly one machine has this name.
    private func machine(named name: String, in call: StaticString = #function) -> Int? {
        let found: [Int] = world.names.numbers.filter { world.names[$0] == name }
        let all: String = world.names.numbers.map { world.names[$0] }.joined(separator: ", ")
        let problem: String = "\(found.isEmpty ? "no" : "more than one") machine is called '\(name)'. They are \(all)."
        return world.accepts(found.count == 1, problem, in: call) ? found[0] : nil
    }
}
