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

/// How long a clerk waits for a reply, and how long a server keeps trying.
let clerkTimeout = Duration.milliseconds(600)
