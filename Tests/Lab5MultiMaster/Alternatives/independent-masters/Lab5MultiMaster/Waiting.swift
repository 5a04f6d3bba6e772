/// A list of tasks, each waiting for a goal. This type is provided. Use it like this:
///
/// ```swift
/// if isReached(goal) { return }           // Only a later `resume` can end the wait.
/// for await _ in waiting.add(goal) {}     // Ends after waiting.resume { $0 == goal }, or if the task is cancelled.
/// try Task.checkCancellation()            // A cancelled task may not have reached its goal.
/// ```
struct Waiting<Goal: Sendable> {
    private var tasks: [(goal: Goal, end: AsyncStream<Never>.Continuation)] = []

    /// Adds a waiting task.
    /// - Returns: an empty stream, which ends when the goal is reached or the task is cancelled.
    mutating func add(_ goal: Goal) -> AsyncStream<Never> {
        let (stream, end) = AsyncStream.makeStream(of: Never.self)
        tasks.append((goal, end))
        return stream
    }

    /// Resumes the tasks whose goal is reached.
    mutating func resume(where isReached: (Goal) -> Bool) {
        for task in tasks where isReached(task.goal) { task.end.finish() }
        tasks.removeAll { isReached($0.goal) }
    }
}
