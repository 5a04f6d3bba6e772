/// Asks the graders for the state after some moves. `labs` sends it as one line of JSON.
package struct PlayRequest: Codable, Sendable {
    package var game: MovesFile
    /// Whether to find the test's failing run, and the time at which the player takes over.
    package var findsMoment: Bool = false
    package var wantsRecord: Bool = false
    package var wantsEveryView: Bool = false

    package init(_ game: MovesFile) { self.game = game }
}

/// The state after some moves. Times are nanoseconds of virtual time.
package struct PlayReply: Codable, Sendable {
    /// Begins the line of a reply. XCTest writes to the same stream.
    package static let marker: String = "quorum-reply "
    /// Begins the line that announces the index of the next move, so that a crash can be traced to it.
    package static let progressMarker: String = "quorum-move "

    /// A completed move.
    package struct Step: Codable, Sendable {
        package let move: String
        package let sentence: String
        /// A hash of all messages, results and changes of state so far. It ignores what lab code logs.
        package let digest: String
        package let time: UInt64

        package init(move: String, sentence: String, digest: String, time: UInt64) {
            self.move = move
            self.sentence = sentence
            self.digest = digest
            self.time = time
        }
    }

    package struct Failure: Codable, Sendable {
        package let kind: String
        package let report: String
        /// What happened, in a sentence or two; nil if the process ended.
        package var message: String?
        /// Whether it is a violation of safety, and not only a precursor of one.
        package var isHarm: Bool = false
        /// The machines and the log index involved in the failure.
        package var machines: [String] = []
        package var index: Int?

        package init(kind: String, report: String) {
            self.kind = kind
            self.report = report
        }
    }

    /// A currently legal move. To make it, append one argument for each parameter.
    package struct Offer: Codable, Sendable {
        package let move: String
        /// The move's first word.
        package let kind: String
        /// The message or machine that the move acts on; empty for the whole cluster.
        package let target: String
        package let sentence: String
        package let parameters: [Parameter]

        package init(_ words: [String], _ sentence: String, parameters: [Parameter] = []) {
            move = words.joined(separator: " ")
            kind = words[0]
            target = words.dropFirst().first ?? ""
            self.sentence = sentence
            self.parameters = parameters
        }
    }

    package struct Parameter: Codable, Sendable {
        package let name: String
        package let suggestion: String
        /// The allowed values; empty if the parameter has no fixed set of values.
        package let choices: [String]

        package init(_ name: String, _ suggestion: String, choices: [String] = []) {
            self.name = name
            self.suggestion = suggestion
            self.choices = choices
        }
    }

    package var start: PlayStart
    /// Why the game cannot start, if it cannot.
    package var problem: String?
    /// Set if the request had `findsMoment`. Describes the test's failure, and whether simply running the cluster
    /// reproduces it.
    package var outlook: String?
    package var startDigest: String = ""
    package var steps: [Step] = []
    /// Why the move after the last completed step was rejected. No later move was made.
    package var misfit: String?
    package var failure: Failure?
    package var view: PlayView = PlayView()
    package var offers: [Offer] = []
    /// On request, the view at the start and after each step.
    package var views: [PlayView]?
    /// On request, the run's record.
    package var record: String?

    package init(start: PlayStart) { self.start = start }
}

/// What a player sees.
package struct PlayView: Codable, Sendable {
    /// A server or a client. One that is down keeps its last values.
    package struct Machine: Codable, Sendable {
        package var name: String = ""
        package var isServer: Bool = false, isUp: Bool = true, isPaused: Bool = false
        package var role: String?
        package var term: Int?, commitIndex: Int?, snapshotIndex: Int?
        /// The terms of the last entries, from `firstIndex` on. The term is 0 for an entry in a snapshot.
        package var log: [Int]?
        package var firstIndex: Int?
        /// For each of those entries, the player's operation that made the leader append it; empty if none did.
        package var commands: [String]?
        package var variables: [Variable] = []
        /// When its timers are due, in order.
        package var timers: [UInt64] = []

        package init() {}
    }

    package struct Variable: Codable, Sendable {
        package let name: String, value: String

        package init(name: String, value: String) {
            self.name = name
            self.value = value
        }
    }

    package struct Message: Codable, Sendable {
        /// Such as `S0>S1:RequestVote#1`.
        package var id: String = ""
        package var from: String = "", to: String = "", rpc: String = ""
        package var isReply: Bool = false, isHeld: Bool = false
        package var sent: UInt64 = 0
        /// Its contents, on one short line and in full.
        package var text: String = "", json: String = ""

        package init() {}
    }

    package struct Operation: Codable, Sendable {
        package let machine: String, text: String
        /// Nil while it is pending.
        package var result: String?

        package init(machine: String, text: String) {
            self.machine = machine
            self.text = text
        }
    }

    package var time: UInt64 = 0
    package var machines: [Machine] = []
    package var messages: [Message] = []
    /// Pairs of a sender and a receiver.
    package var cutLinks: [[String]] = []
    /// The operations that the player has asked for.
    package var operations: [Operation] = []

    package init() {}
}
