import LabKit

// How the values of Lab 2's contract are encoded on the pipe between a guest and its host.

/// The methods that the host calls between two of the server's steps, with their arguments.
package enum RaftCall: UInt64 {
    /// Calls `start`. The argument is the command.
    case start
    /// Calls `status`, without arguments.
    case status
    /// Returns the terms of the entries up to an index, last entry first. The argument is the index.
    case logTerms
    /// Calls `snapshot`. The arguments are the index and the service's state.
    case snapshot
}

extension RaftState {
    package func put(in bytes: inout [UInt8]) {
        bytes.put(role == .leader ? 2 : role == .candidate ? 1 : 0)
        bytes.put(term)
        bytes.put(votedFor) { $0.put($1) }
        for number in [lastIndex, lastTerm, commitIndex, snapshotIndex] { bytes.put(number) }
    }

    package init(from values: inout ByteReader) throws {
        let role: Role =
            switch try values.integer() {
            case 0: .follower
            case 1: .candidate
            case 2: .leader
            default: throw ByteReader.Malformed()
            }
        self.init(
            role: role, term: try values.integer(), votedFor: try values.optional { try $0.integer() },
            lastIndex: try values.integer(), lastTerm: try values.integer(), commitIndex: try values.integer(),
            snapshotIndex: try values.integer())
    }
}

extension Submission {
    package func put(in bytes: inout [UInt8]) {
        bytes.put(index)
        bytes.put(term)
        bytes.put(isLeader)
    }

    package init(from values: inout ByteReader) throws {
        self.init(index: try values.integer(), term: try values.integer(), isLeader: try values.flag())
    }
}

extension ApplyMessage {
    package func put(in bytes: inout [UInt8]) {
        switch self {
        case .command(let index, let term, let command): Self.put(false, index, term, command, in: &bytes)
        case .snapshot(let index, let term, let state): Self.put(true, index, term, state, in: &bytes)
        }
    }

    private static func put(_ isSnapshot: Bool, _ index: Int, _ term: Int, _ block: [UInt8], in bytes: inout [UInt8]) {
        bytes.put(isSnapshot)
        bytes.put(index)
        bytes.put(term)
        bytes.put(block)
    }

    package init(from values: inout ByteReader) throws {
        let isSnapshot = try values.flag()
        let index = try values.integer()
        let term = try values.integer()
        let bytes = try values.block()
        self =
            isSnapshot
            ? .snapshot(index: index, term: term, bytes: bytes)
            : .command(index: index, term: term, bytes: bytes)
    }
}
