import SimulatedWorld

/// A server whose Raft went on committing entries, while its service did nothing with them.
struct StoppedService {
    /// The first step in which committed entries had no effect. No later step had any either.
    let step: Transition
    private let last: Sample

    /// A service may execute its entries this much later.
    private static let patience: Duration = .seconds(1)

    init?(_ server: ServerHistory, in history: RunHistory) {
        func executes(_ step: Transition) -> Bool {
            step.changes.contains { history.writtenByFollowers.contains($0.property) }
        }
        let idle: [Transition] = server.steps.reversed().prefix { !executes($0) && !$0.isRestoration }.reversed()
        guard history.unread.isEmpty, !history.writtenByFollowers.isEmpty, let last = idle.last?.to,
            server.status(at: history.horizon).isRunning, let step = idle.first(where: { !$0.indexes.isEmpty }),
            step.to.time + Self.patience < last.time
        else { return nil }
        // Entries may rightly change nothing, so the run must show that these should have had an effect.
        let settled: Int = server.status(at: .zero + (last.time - .zero - Self.patience)).index
        let skipped: Range<Int> = step.indexes.lowerBound..<max(settled, step.to.index) + 1
        let affectsOthers: Bool = server.group.servers.flatMap(\.steps).contains {
            !$0.indexes.isEmpty && $0.indexes.clamped(to: skipped) == $0.indexes && executes($0)
        }
        let leavesClientWaiting: Bool = history.operations.contains { operation in
            operation.end == nil && !operation.isRead
                && operation.entries.contains {
                    $0.server === server && $0.commitTime != nil && skipped.contains($0.index)
                }
                && operation.entries.allSatisfy { $0.index >= skipped.lowerBound }
                && operation.attempts.allSatisfy { $0.entry?.commitTime == nil || $0.reply == nil }
        }
        guard affectsOthers || leavesClientWaiting else { return nil }
        self.step = step
        self.last = last
    }

    var clue: Clue {
        Clue(
            """
            \(last.server.name)'s service seems to have stopped executing after entry \(step.from.index). Its Raft had \
            committed up to entry \(last.index) by \(last.time), but none of the variables that followers write had \
            changed.
            """,
            """
            Can the loop that executes entries return, throw an error, or wait for something that never comes? If \
            not, does it mistake new commands for duplicates?
            """)
    }

    func includes(_ other: Transition) -> Bool { other.to.server === last.server && other.to.time >= step.to.time }
}
