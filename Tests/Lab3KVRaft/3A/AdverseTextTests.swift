import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A: keys and values can be any text.
final class AdverseTextTests: LabTestCase {
    /// Keys and values that are empty or contain spaces, line breaks or quotation marks must survive a restart. Long
    /// concurrent appends must not interleave.
    func testAnyTextIsAKeyAndAValue() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            // Write unusual strings, and read them back before and after all servers restart.
            try await cluster.expectAnyText()

            // Three clients append 20,000 characters each. The linearizability check requires each append to be atomic.
            try await cluster.each((0..<3).map { _ in cluster.makeClient() }) { client in
                try await client.append("long", String(repeating: "\(client.number)", count: 20_000))
                try await client.get("long")
            }
        }
    }
}
