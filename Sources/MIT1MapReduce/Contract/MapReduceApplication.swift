/// A pair that a map function emits.
public struct KeyValue: Codable, Hashable, Sendable {
    /// The key. It is not empty, and contains no white space.
    public var key: String
    /// The value. It can contain spaces, but no line break.
    public var value: String

    /// Creates a pair.
    public init(key: String, value: String) {
        self.key = key
        self.value = value
    }
}

/// The two functions of a job. They are deterministic, but a call can take seconds, and the worker can crash in it.
public struct MapReduceApplication: Sendable, CustomReflectable {
    private let functions: any MapReduceFunctions

    package init(_ functions: any MapReduceFunctions) { self.functions = functions }

    /// Turns the name and the whole contents of one input file into pairs.
    /// - Throws: `CancellationError` when the task is cancelled or the node crashes.
    public func map(file: String, contents: String) async throws -> [KeyValue] {
        try await functions.map(file: file, contents: contents)
    }

    /// Turns all values of one key, in any order, into that key's output value.
    /// - Throws: `CancellationError` when the task is cancelled or the node crashes.
    public func reduce(key: String, values: [String]) async throws -> String {
        try await functions.reduce(key: key, values: values)
    }

    /// An empty mirror, so that lab code cannot reach the simulator through reflection.
    public var customMirror: Mirror { Mirror(self, children: []) }
}

/// The implementation of a `MapReduceApplication`, which the graders provide.
package protocol MapReduceFunctions: Sendable {
    func map(file: String, contents: String) async throws -> [KeyValue]
    func reduce(key: String, values: [String]) async throws -> String
}
