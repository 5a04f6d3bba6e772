// What host and guest tell each other. Each has the values in the order that is given here.

/// What a host tells a guest. The guest does it, reports what comes of it, and ends with `done`.
package enum HostWord: UInt8 {
    /// Create the server: time, the machine's number and name, the server's place, number and name of each peer, Raft's
    /// state and the snapshot on the disk, and the simulator's `suspendsWithinActor`.
    case boot
    /// Run a job until it suspends: time, job.
    case run
    /// The time of a sleep has come: time, timer.
    case wake
    /// A call is over: time, call, the reply if there is one.
    case callDidEnd
    /// A request is to be answered: time, request, type, arguments.
    case request
    /// Begin `run()`: time.
    case live
    /// Something of the lab's contract: time, and what the lab puts there.
    case visit
    /// The machine has crashed: time.
    case crash
    /// What the guest has asked for. The one word that it waits for in the middle of a step.
    case answer
}

/// What a guest tells its host.
package enum GuestWord: UInt8 {
    /// A job could run: job, whether it is isolated to an actor.
    case ready
    /// A task sleeps: timer, until when.
    case timer
    /// It was woken by something else: timer.
    case timerIsOver
    /// A request leaves: call, type, name of the type, machine, time-out if there is one, arguments.
    case call
    /// Nobody waits for its reply any more: call.
    case callIsOver
    /// A handler begins: request.
    case handlerBegins
    /// A handler has returned: request, reply if there is one.
    case handlerAnswers
    /// There is no handler: name of the type.
    case handlerIsMissing
    /// `run()` has thrown an error: its words.
    case lifeThrew
    /// A line for the trace.
    case note
    /// The kit was used in a way that can't work: why.
    case misuse
    /// A simulation doesn't allow this: a `SimulationFailure.Kind`.
    case astray
    /// All is done: what there is to see of the server, if it has changed; what a visit returns.
    case done

    // What it waits for an answer to.

    /// Something was saved: why Raft's state can't be encoded, if it can't; the state, and the snapshot if that is new.
    case save
    /// Random numbers, please. The answer is some.
    case random
    /// The harness shall do something for the server: what the lab puts there. The answer is a number for it, and until
    /// when it sleeps; or nothing if it is done.
    case errand
    /// Something that slept for the server goes on: its number, whether it was cancelled. The answer is as before.
    case errandGoesOn

    /// Whether the guest waits for a word of the host after it.
    package var isQuestion: Bool { rawValue >= Self.done.rawValue }
}

/// What stands on a disk in place of a value that can't be encoded: whoever reads it is told why.
package struct Unencodable: Encodable, Sendable {
    private struct Problem: Error, CustomStringConvertible {
        let description: String
    }

    private let problem: String

    /// - Parameter problem: why it can't be encoded.
    package init(_ problem: String) { self.problem = problem }

    package func encode(to encoder: any Encoder) throws { throw Problem(description: problem) }
}
