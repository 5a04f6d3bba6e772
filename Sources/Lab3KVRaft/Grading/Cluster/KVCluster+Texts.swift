import Harness
import KeyValueClients
import LabKit

// Keys and values can be any text, including text that an encoding might misread.

extension KVCluster {
    /// The empty string, and common separators and terminators.
    private var texts: [String] {
        [
            "", " ", "two words", "two\nlines", "\t", "a,b;c:d=e|f/g", "\"quoted\"", "\\n", "{}", "0", "nil", "größer",
            "\u{0}",
        ]
    }

    /// Uses unusual strings as keys and values in puts and appends, and checks the values before and after all servers
    /// restart.
    /// - Throws: `wrongValue`.
    package func expectAnyText() async throws {
        let client = makeClient()
        var values: [String] = []
        for (place, key) in texts.enumerated() {
            let value = texts[(place + 3) % texts.count]
            let more = texts[(place + 7) % texts.count]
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

    /// - Parameter since: what has happened since the writes; it follows "was written there" in the message.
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
                    Do the log, the store and the snapshot preserve every string, including an empty one and one with \
                    spaces or line breaks?
                    """)
        }
    }
}
