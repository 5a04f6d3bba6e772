import Lab1WarmupGrading
import Lab1WarmupSolution

/// Lab 1: one key/value server and its clerks. The cluster checks every operation and every step of the server.
final class WarmupTests: LabTestCase {
    private typealias Server = WarmupSolutionServer
    private typealias Clerk = WarmupSolutionClerk

    /// One client appends to two keys and reads them, on a network that loses nothing.
    func testReliableNetwork() {
        warmup(Server.self, Clerk.self) { cluster in
            let client = cluster.makeClient()
            try await client.get("x")
            try await client.append(eachOf: "abc", to: "x")
            try await client.append(eachOf: "de", to: "y")
            try await client.get("x")
            try await client.get("y")
        }
    }

    /// One client appends ten letters while the network loses requests and replies. Each letter must appear once.
    func testLossyNetwork() {
        warmup(Server.self, Clerk.self, isUnreliable: true) { cluster in
            let client = cluster.makeClient()
            try await client.append(eachOf: "abcdefghij", to: "x")
            try await client.get("x")
        }
    }

    /// Two tasks share one clerk and a third uses another. All append at once on a lossy network, and no letter may be
    /// lost or repeated.
    func testConcurrentAppends() {
        warmup(Server.self, Clerk.self, isUnreliable: true) { cluster in
            let shared = cluster.makeClient()
            let other = cluster.makeClient()
            try await withThrowingDiscardingTaskGroup { tasks in
                tasks.addTask { try await shared.append(eachOf: "abcdef", to: "x") }
                tasks.addTask { try await shared.append(eachOf: "ABCDEF", to: "x") }
                tasks.addTask { try await other.append(eachOf: "123456", to: "x") }
            }
            try await other.get("x")
        }
    }

    /// The reply to an append, and then the reply to a get, takes ten seconds. The clerk must not wait for it.
    func testDelayedReply() {
        warmup(Server.self, Clerk.self) { cluster in
            let client = cluster.makeClient()
            cluster.delayNextReply()
            try await client.append(eachOf: "ab", to: "x")
            cluster.delayNextReply()
            try await client.get("x")
        }
    }

    /// The server crashes between two appends, and then in the middle of one. No letter may be lost or repeated.
    func testServerRestart() {
        warmup(Server.self, Clerk.self) { cluster in
            let client = cluster.makeClient()
            try await client.append(eachOf: "ab", to: "x")
            try await cluster.restartServer()
            try await client.get("x")
            cluster.crashServerAfterNextAppend()
            try await client.append(eachOf: "cd", to: "x")
            try await client.get("x")
        }
    }
}
