/// A job in this process or in a machine's separate process.
enum Work {
    /// A job of this process.
    case here(UnownedJob)
    /// A job in a machine's separate process, identified by its ID there.
    case elsewhere(Int)
}

/// A job that could run now.
struct ReadyJob {
    let work: Work
    let machine: Machine
    let isIsolated: Bool
    /// How many jobs became ready before it.
    let number: UInt32
}

/// The jobs that are ready to run. The seed selects the next one, so interleavings vary but are reproducible.
struct ReadyList {
    /// Unordered, because a removed job is swapped with the last one.
    private var jobs: [ReadyJob] = []
    private(set) var added: UInt32 = 0
    /// Whether the newest job usually runs first.
    var favoursNewest: Bool = false

    mutating func append(_ work: Work, of machine: Machine, isIsolated: Bool) {
        jobs.append(ReadyJob(work: work, machine: machine, isIsolated: isIsolated, number: added))
        added &+= 1
    }

    func hasJob(of machine: Machine) -> Bool { jobs.contains { $0.machine === machine } }

    /// Removes and returns a randomly chosen job; nil if none is ready.
    mutating func draw(using choices: inout ChoiceStream) -> ReadyJob? {
        guard jobs.count > 1 else { return jobs.popLast() }
        var index = Int(choices.seeded(below: UInt64(jobs.count)))
        if favoursNewest, choices.seeded(below: 4) > 0 {
            index = jobs.indices.max { jobs[$0].number < jobs[$1].number } ?? index
        }
        if choices.hasOpenBook { index = decide(index, using: choices) }
        jobs.swapAt(index, jobs.count - 1)
        return jobs.removeLast()
    }

    /// Passes a scheduling decision to the `ChoiceBook` as two choices: the machine, and then one of its jobs. In both,
    /// 0 selects the one that has waited longest. One machine's job order is then independent of other machines.
    private func decide(_ drawn: Int, using choices: ChoiceStream) -> Int {
        let waiting = jobs.indices.sorted { jobs[$0].number < jobs[$1].number }
        var machines: [Int] = []
        for index in waiting where !machines.contains(jobs[index].machine.number) {
            machines.append(jobs[index].machine.number)
        }
        let machineIndex = machines.firstIndex(of: jobs[drawn].machine.number) ?? 0
        let machine = machines[choices.decide(machineIndex, below: machines.count, about: ChoiceTopic("machine"))]
        let own = waiting.filter { jobs[$0].machine.number == machine }
        return own[choices.decide(own.firstIndex(of: drawn) ?? 0, below: own.count, about: ChoiceTopic("job", machine))]
    }
}
