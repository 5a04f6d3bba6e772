import SimulatedWorld

/// What the replay of a service's failed run shows about the cause. It never affects a verdict.
package struct ServiceDiagnosis: Codable, Sendable {
    package private(set) var clues: [Clue] = []
    /// Whether it replaces the report's events and variables, which are mostly Raft's.
    package private(set) var isWholeStory: Bool = false
    private var sections: [Section] = []

    /// - Parameter tellsStory: whether the log and the clients' requests are enough to explain this service.
    package init(of history: RunHistory, in cluster: AnyObject, tellsStory: Bool) {
        history.shards = cluster as? any ShardedService
        ReplicatedState.shareProperties(among: history.groups.filter { $0.number != nil })
        let story: Story? = tellsStory ? history.failure.flatMap { Story(of: $0, in: history) } : nil
        if let divergence = Divergence.first(in: history) {
            clues = [divergence.clue]
            sections = [divergence.section(story?.focus ?? Focus())]
        }
        guard let story else { return }
        // What follows a divergence is mostly its consequence, so asking about that would lead away from the cause.
        let hasDiverged: Bool = !clues.isEmpty
        clues += story.clues.prefix(1).map { hasDiverged ? Clue($0.fact, "") : $0 }
        sections += story.sections.map { hasDiverged ? $0.demoted : $0 }
        isWholeStory = true
    }

    /// The one item to show if there is room for no more.
    package var excerpt: String? {
        let items: [Section.Item] = sections.flatMap(\.items)
        let item: Section.Item? =
            items.first { $0.mark == "*" } ?? items.first { $0.mark == ">" }
            ?? items.first { $0.importance == .essential }
        return item?.lines(width: 10_000).joined(separator: ";").dropFirst(4).description
    }

    /// - Parameter height: the number of lines, which only essential items may exceed.
    package func lines(width: Int, height: Int) -> [String] {
        var sections: [Section] = sections
        var excess: Int = sections.reduce(-height) { $0 + $1.lines(width: width).count }
        for importance in [Section.Importance.optional, .useful, .important] {
            for section in sections.indices.reversed() {
                // Events go from the oldest on, and other items from the last.
                while excess > 0,
                    let item = sections[section].items.firstIndex(where: {
                        $0.importance == importance && $0.time != nil
                    })
                        ?? sections[section].items.lastIndex(where: { $0.importance == importance })
                {
                    excess -= sections[section].items.remove(at: item).lines(width: width).count
                    sections[section].omitted += 1
                }
            }
        }
        return sections.flatMap { $0.lines(width: width) }
    }
}
