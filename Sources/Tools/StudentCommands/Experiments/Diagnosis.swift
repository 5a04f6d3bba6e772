import Experiments
import RunRecord
import Simulation

/// The conclusion of `labs why`. It marks a step as the cause only if the evidence is unambiguous.
package struct Diagnosis {
    /// What one machine did at one instant.
    struct Step: Equatable {
        let machine: String
        let time: UInt64
    }

    /// Nil if the cause is unknown.
    let step: Step?
    /// The conclusion and its reason.
    package let text: String

    package var isMarked: Bool { step != nil }

    package init(_ evidence: Evidence) {
        if let departure = evidence.run?.departures.first {
            self.init(departure)
            return
        }
        guard let run = evidence.run, let isCertain = evidence.failsWithEverySeed else {
            self.init(unknown: "the run is too long to analyze in the time limit. Raise the limit with --seconds.")
            return
        }
        let isInvariant = evidence.outcome.failure?.isOfRule == true
        if isCertain {
            let advice = isInvariant ? "Work backwards from the last event below." : "Follow the check below."
            self.init(
                unknown: """
                    this run fails in the same way with all \(MomentSearch.seeds) other seeds that were tried, so no \
                    timing or random choice reveals the cause. \(advice)
                    """)
        } else if evidence.outcome.failure?.rule == "notLinearizable" {
            self.init(unknown: "the bad read may only reveal an earlier mistake. Follow the writes to its key.")
        } else if isInvariant {
            self.init(ofViolationAt: evidence.harm, in: run)
        } else if let point = evidence.turningPoint, let machine = point.racingMachine, run.isServer(machine) {
            self.init(
                unknown: """
                    the order of \(machine)'s tasks at \(VirtualTime(nanoseconds: point.time)) decides the run. That \
                    can be a race, but it also shifts all later random choices.
                    """)
        } else if evidence.turningPoint != nil {
            self.init(unknown: "one moment triggers the failure, but the mistake can be in any step that reacts to it.")
        } else {
            self.init(unknown: "the test noticed the failure in a later check, and nothing points at an earlier step.")
        }
    }

    /// Diagnoses a violated invariant. Invariants are checked after every step, so the last step is the suspect, but
    /// that step may only have exposed a mistake made before a crash or on another machine.
    private init(ofViolationAt time: UInt64, in run: RecordedRun) {
        let involved: [String] = run.involved
        guard let machine = run.violatingStep(at: time)?.machine else {
            self.init(unknown: "the violation was not detected in a step of a machine that it involves.")
            return
        }
        let crashed = run.events.first { $0.kind == .crash && $0.time <= time && involved.contains($0.machine ?? "") }
        if let crash = crashed, let name = crash.machine {
            self.init(
                unknown: """
                    \(machine) violates the invariant at \(VirtualTime(nanoseconds: time)), but the failure needs a \
                    crash of \(name). The mistake can be in that step, or in what \(name) saved or restored.
                    """)
        } else if run.failure?["kind"]?.text == "notDurable", let unsaved = involved.first, unsaved != machine {
            self.init(unknown: "\(machine) only relies on what \(unsaved) did not save. Read \(unsaved)'s last steps.")
        } else {
            self.init(Step(machine: machine, time: time), in: run, because: "The invariant held until this step.")
        }
    }

    private init(_ departure: Departure) {
        step = Step(machine: departure.machine, time: departure.time)
        let time: VirtualTime = VirtualTime(nanoseconds: departure.time)
        text = "Look at \(departure.machine)'s step at \(time), which departs from the paper."
    }

    private init(unknown reason: String) {
        step = nil
        text = "The step with the mistake is not known: \(reason)"
    }

    private init(_ step: Step, in run: RecordedRun, because reason: String) {
        let arrivals = run.events.filter { $0.kind == .receive && $0.time == step.time && $0.machine == step.machine }
        let messages = arrivals.compactMap(run.message).map { "\($0.from)'s \($0.rpc)\($0.isReply ? " reply" : "")" }
        let cause =
            messages.isEmpty ? "in which no message arrives" : "in which it handles \(messages.joined(separator: ", "))"
        self.step = step
        text = "Look at \(step.machine)'s step at \(VirtualTime(nanoseconds: step.time)), \(cause). \(reason)"
    }
}

extension RecordedRun {
    /// Those that a report shows.
    var departures: [Departure] {
        Array(Conformance(verdict: verdict?.fields)?.departures.prefix(Conformance.mostShown) ?? [])
    }

    /// The machines that the failure names.
    fileprivate var involved: [String] { failure?["on"]?.list?.compactMap(\.text) ?? [] }

    /// The step at this time of a machine that the failure names.
    func violatingStep(at time: UInt64) -> Diagnosis.Step? {
        let machines: [String] = involved
        return events.last { $0.time == time && machines.contains($0.machine ?? "") }?.machine.map {
            .init(machine: $0, time: time)
        }
    }

    fileprivate func isServer(_ machine: String) -> Bool { servers.contains { $0.name == machine } }
}
