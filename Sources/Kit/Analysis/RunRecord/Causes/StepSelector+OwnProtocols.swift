// See `Causes.Detail`.
extension StepSelector {
    mutating func addNotes() {
        for step in newestFirst where steps[step].hasNote {
            chosen.insert(step)
            ranks[step] = 0
        }
    }

    /// A crash outranks its restart, so that a short report never keeps the restart alone.
    mutating func addCrashesOfRestarts() {
        for restart in chosen.sorted() where steps[restart].kind == .start && steps[restart].isRepeat {
            let machine: String = steps[restart].machine
            guard let crash = steps[..<restart].lastIndex(where: { $0.kind == .crash && $0.machine == machine }) else {
                continue
            }
            let rank: Int = restart == violation || restart == excerpt ? 0 : max(0, (ranks[restart] ?? 0) - 1)
            ranks[crash] = chosen.insert(crash).inserted ? rank : min(rank, ranks[crash] ?? 0)
        }
    }
}

extension Step {
    /// Whether the protocol has logged a line. The kit's own line about a missing handler does not count.
    var hasNote: Bool {
        effects.contains { $0.kind == .note && $0["text"]?.text?.hasPrefix("no handler for ") != true }
    }
}
