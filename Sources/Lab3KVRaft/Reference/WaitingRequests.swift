/// The requests whose commands are in the log but have not been executed yet, with the index and term that Raft
/// assigned.
///
/// Raft promises only that a command will have that index *if* it is committed. If the entry that is executed there has
/// another term, it holds another command (Log Matching, section 5.3). In that case, or if the server loses its
/// leadership, the request fails instead of receiving the wrong result.
struct WaitingRequests<Response: Sendable> {
    private struct Waiting {
        let term: Int
        let answer: AsyncStream<Response>.Continuation
    }

    private var waiting: [Int: Waiting] = [:]

    /// The number of waiting requests.
    var count: Int { waiting.count }

    /// Registers a request.
    /// - Returns: a stream whose only element is the result. It ends without an element if the request fails.
    mutating func add(index: Int, term: Int) -> AsyncStream<Response> {
        let (answers, answer) = AsyncStream.makeStream(of: Response.self, bufferingPolicy: .bufferingNewest(1))
        // A request that already waits at this index is from an earlier term, and its entry has been overwritten.
        waiting[index]?.answer.finish()
        waiting[index] = Waiting(term: term, answer: answer)
        return answers
    }

    /// Completes the request that waits at `index`, if any, now that the entry with this index and term has been
    /// executed.
    mutating func resolve(index: Int, term: Int, with response: Response?) {
        // Followers execute every command too, but have no waiting requests, so that case is checked first.
        guard !waiting.isEmpty, let command = waiting.removeValue(forKey: index) else { return }
        if let response, command.term == term { command.answer.yield(response) }
        command.answer.finish()
    }

    /// Fails the requests that satisfy a condition.
    mutating func giveUp(where isLost: (_ index: Int, _ term: Int) -> Bool) {
        for (index, command) in waiting where isLost(index, command.term) {
            waiting[index] = nil
            command.answer.finish()
        }
    }
}
