import Lab3KVRaftGrading
import Lab3KVRaftSolution

/// Lab 3A: what may be a key, and a value.
final class AdverseTextTests: LabTestCase {
    /// Keys and values are empty, or have spaces, line breaks and quotation marks in them, and are there again when all
    /// servers have restarted. Long values that are appended at the same time don't mix.
    func testAnyTextIsAKeyAndAValue() {
        keyValue(KVServer.self, Clerk.self, servers: 3, isTimed: true, points: 3) { cluster in
            try await cluster.expectAnyText()
            try await cluster.each((0..<3).map { _ in cluster.makeClient() }) { client in
                try await client.append("long", String(repeating: "\(client.number)", count: 20_000))
                try await client.get("long")
            }
        }
    }
}
