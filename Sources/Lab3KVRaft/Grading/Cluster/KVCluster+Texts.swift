import Harness
import KeyValueClients
import LabKit

// Keys and values are any text, and some texts may be taken for something else.

extension KVCluster {
    /// Nothing, and what somebody may separate or end other texts with.
    private var texts: [String] {
        [
            "", " ", "two words", "two\nlines", "\t", "a,b;c:d=e|f/g", "\"quoted\"", "\\n", "{}", "0", "nil", "größer",
            "\u{0}",
        ]
    }

    /// Puts such texts in the place of others, at keys that are such texts, and appends more of them. All must be
    /// there, also when all servers have restarted.
    /// - Throws: `wrongValue`.
    public func expectAnyText() async throws {
        let client = makeClient()
        var values: [String] = []
        for (place, key) in texts.enumerated() {
            let (value, more) = (texts[(place + 3) % texts.count], texts[(place + 7) % texts.count])
            try await client.put(key, "old")
            try await client.put(key, value)
            try await client.append(key, more)
            values.append(value + more)
        }
        try await expect(values, "")
        for server in 0..<size { servers.crash(server) }
        servers.startAll()
        try await expect(values, ", and all servers have restarted since")
    }

    /// - Parameter since: what has happened since the texts were written, to follow "was written there".
    private func expect(_ values: [String], _ since: String) async throws {
        let reader = makeClient()
        for (key, value) in zip(texts, values) {
            let found = try await reader.get(key)
            guard !found.utf8.elementsEqual(value.utf8) else { continue }
            throw LabFailure(
                .wrongValue, nodes: [reader.machineNumber],
                message: """
                    the value of key \(oneLine(key)) is \(oneLine(found)), but \(oneLine(value)) was written \
                    there\(since).
                    """,
                question: """
                    Keys and values are any text. In which form do they stand in the log, in the store and in a \
                    snapshot, and what becomes of an empty one there, of a space, or of a line break?
                    """)
        }
    }
}
