/// An instant on one machine.
package struct Moment: Equatable, Sendable {
    package let machine: String
    /// In nanoseconds of virtual time.
    package let time: UInt64

    package init(machine: String, time: UInt64) {
        self.machine = machine
        self.time = time
    }

    package var seconds: String { secondsText(time) }
}

extension StepSelector {
    /// Adds the steps of a moment, and those that sent the messages which they handle.
    mutating func addSteps(at moment: Moment) {
        let own: [Int] = newestFirst.filter {
            steps[$0].machine == moment.machine && steps[$0].time == moment.time && !steps[$0].isIdleCall
        }
        chosen.formUnion(own.suffix(4).flatMap { [$0] + steps[$0].sources.filter(isRelevant) })
    }
}

extension RecordedRun {
    /// The test's own call of a server, and its result, are steps of that server. Nil for an event without a machine.
    package func moment(of event: RecordEvent) -> Moment? {
        (operation(of: event)?.call["at"]?.text ?? event.machine).map { Moment(machine: $0, time: event.time) }
    }

    /// A sentence for each step that a machine takes at an instant.
    package func steps(at moment: Moment) -> [String] {
        let earlier: RecordedRun = RecordedRun(events: events.filter { $0.time <= moment.time })
        return StepBuilder(earlier).steps.filter { $0.machine == moment.machine && $0.time == moment.time }.map {
            let (cause, consequences) = $0.words(in: earlier, about: [], isDetailed: true)
            return Causes.clipped(cause) + (consequences.isEmpty ? "" : " ⇒ " + Causes.clipped(consequences))
        }
    }
}
