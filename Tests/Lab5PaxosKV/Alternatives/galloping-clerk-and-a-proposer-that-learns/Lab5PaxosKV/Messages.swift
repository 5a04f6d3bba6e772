import LabKit

struct ReadVersion: RPC {
    var instance: Instance

    struct Reply: Codable, Sendable {
        var value: PaxosValue?
    }
}

struct WriteVersion: RPC {
    var instance: Instance
    var value: PaxosValue

    struct Reply: Codable, Sendable {
        var chosen: PaxosValue
    }
}

/// How long a clerk waits for a server, and the server works for it.
let clerkTimeout = Duration.milliseconds(600)
