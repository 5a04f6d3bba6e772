import SimulatedWorld

/// What the replays of a service's failed run show about the cause. It never affects a verdict.
package struct ServiceDiagnosis: Codable, Sendable {
    package private(set) var clues: [Clue] = []
    /// Whether it replaces the report's events and variables, which are mostly Raft's.
    package private(set) var isWholeStory: Bool = false
    /// The marked step, to show if there is room for no more.
    package private(set) var excerpt: String?
    /// A sentence about the variables that were not read.
    package private(set) var gap: String?
    private var sections: [Section] = []

    /// - Parameter tellsStory: whether the log and the clients' requests are enough to explain this service.
    package init(of history: RunHistory, in cluster: AnyObject, tellsStory: Bool) {
        history.prepare(shards: cluster as? any ShardedService, answersThroughLog: tellsStory)
        if !history.unread.isEmpty {
            gap = "These variables, which are too large: \(history.unread.sorted().joined(separator: ", "))."
        }
        let story: Story? = history.failure.map { Story(of: $0, in: history) }
        if tellsStory, let story, story.sections.contains(where: { !$0.items.isEmpty }) {
            isWholeStory = true
            clues = [story.clue].compactMap(\.self)
            sections = story.sections
            excerpt = story.timeline.excerpt
        }
        let focus: Focus = story?.focus ?? Focus()
        if let stopped = history.stoppedServices.first {
            // Its variables differ from the others' only because it lags.
            var timeline: Timeline = Timeline("Where the service seems to stop:", focus, in: history)
            timeline.add(stopped.step, effect: "no change seen, then or later", nil)
            clues.insert(stopped.clue, at: 0)
            sections.insert(timeline.section, at: 0)
            excerpt = timeline.excerpt
        } else if let divergence = Divergence(.visible(value: story?.valuePath), focus, in: history)
            // A table by client or shard may be a mere statistic, so it never displaces another hint.
            ?? (clues.isEmpty ? Divergence(.related, focus, in: history) : nil)
        {
            let timeline: Timeline = divergence.timeline
            clues.insert(divergence.clue, at: 0)
            sections = [divergence.values(.essential), timeline.section] + sections
            excerpt = timeline.excerpt ?? excerpt
        } else if isWholeStory || !tellsStory, let other = Divergence(.any, focus, in: history) {
            sections.append(other.values(.useful))
        }
        // The second replay need not go far beyond the last mark.
        let last: UInt64 =
            sections.flatMap(\.items).filter { $0.mark == "*" || excerpt == nil }.compactMap(\.time).max() ?? 0
        history.stepsToNarrow.removeAll { $0.isExact || $0.from.time > VirtualTime(nanoseconds: last) + .seconds(0.2) }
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
                    }) ?? sections[section].items.lastIndex(where: { $0.importance == importance })
                {
                    excess -= sections[section].items.remove(at: item).lines(width: width).count
                    sections[section].omitted += 1
                }
            }
        }
        return sections.flatMap { $0.lines(width: width) }
    }
}
