import Wire

/// The settings that `labs serve` passes to one server process.
package struct ServerSettings: Codable, Sendable {
    /// The environment variable that carries the settings. Other users can read arguments, but not the environment.
    package static let variable: String = "QUORUM_SERVER"

    package var lab: String
    /// The name that all members of the cluster share.
    package var cluster: String = ""
    package var id: Int = 0
    package var addresses: [Address] = []
    package var dataDirectory: String = ""
    /// Whether a missing or empty data directory is a new disk. Otherwise it is an error.
    package var isFirstStart: Bool = false
    /// The lab's own options, by name.
    package var options: [String: String]
    /// The shared secret with which peers authenticate.
    package var secret: [UInt8] = []
    /// The password that clients must send with `AUTH`.
    package var password: [UInt8]?
    /// Added to every message between two nodes.
    package var delay: Duration = .zero
    /// How long a client's command may take. Common clients give up after 3 or 5 s, and then repeat the command.
    package var timeout: Duration = .milliseconds(2500)
    /// Whether `APPEND` reads its key afterwards, to answer with a length.
    package var answersAppendWithLength: Bool = false
    /// The address of this process if it is the gateway of `labs serve --check`, which runs clerks and no server. Its
    /// ID follows those of the servers.
    package var gateway: Address?
    /// Whether `node.log` prints.
    package var isVerbose: Bool = false
    /// The process that the server must not outlive.
    package var supervisor: Int32?

    package init(lab: String, options: [String: String]) {
        self.lab = lab
        self.options = options
    }

    /// A string that identifies the cluster. All its members have the same value.
    package var clusterIdentity: String { "a \(addresses.count)-server \(lab) cluster named \(cluster)" }

    /// The value of `variable`.
    package func encoded() throws -> String {
        try WireEncoder().encode(self).map { String($0, radix: 16) }.joined(separator: " ")
    }

    package init(encoded: String) throws {
        self = try WireDecoder().decode(
            Self.self, from: encoded.split(separator: " ").compactMap { UInt8($0, radix: 16) })
    }
}
