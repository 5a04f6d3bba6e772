/// A job, by what runs it.
enum Work {
    /// A job of this process.
    case here(UnownedJob)
    /// A job of a machine that has a process of its own, where it has this number.
    case elsewhere(Int)
}

/// A job that could run now.
struct ReadyJob {
    let work: Work
    let machine: Machine
    let isIsolated: Bool
    /// How many jobs became ready before it.
    fileprivate let number: UInt32
}

/// The jobs that could run now. The run's choices say which does, so that interleavings vary by seed and repeat by
/// seed.
struct ReadyList {
    /// In no order.
    private var jobs: [ReadyJob] = []
    private var added: UInt32 = 0
    /// Whether the newest job usually runs first.
    var favoursNewest: Bool = false

    mutating func append(_ work: Work, of machine: Machine, isIsolated: Bool) {
        jobs.append(ReadyJob(work: work, machine: machine, isIsolated: isIsolated, number: added))
        added &+= 1
    }

    /// Takes one out; nil if there is none.
    mutating func draw(using choices: inout ChoiceStream) -> ReadyJob? {
        guard jobs.count > 1 else { return jobs.popLast() }
        var index = Int(choices.seeded(below: UInt64(jobs.count)))
        if favoursNewest, choices.seeded(below: 4) > 0 {
            index = jobs.indices.max { jobs[$0].number < jobs[$1].number } ?? index
        }
        if choices.isInBook { index = decide(index, using: choices) }
        jobs.swapAt(index, jobs.count - 1)
        return jobs.removeLast()
    }

    /// In a book such a choice is two: which machine goes on, and with which of its jobs. Zero is who has waited
    /// longest. So the order on one machine stays what it is, whatever others do.
    private func decide(_ drawn: Int, using choices: ChoiceStream) -> Int {
        let waiting = jobs.indices.sorted { jobs[$0].number < jobs[$1].number }
        var machines: [Int] = []
        for index in waiting where !machines.contains(jobs[index].machine.number) {
            machines.append(jobs[index].machine.number)
        }
        let place = machines.firstIndex(of: jobs[drawn].machine.number) ?? 0
        let machine = machines[choices.decide(place, below: machines.count, about: ChoiceTopic("machine"))]
        let own = waiting.filter { jobs[$0].machine.number == machine }
        return own[choices.decide(own.firstIndex(of: drawn) ?? 0, below: own.count, about: ChoiceTopic("job", machine))]
    }
}
