// The protocol between a host and a guest. Each comment lists the message's values in the order of their encoding.

/// The guest performs each of these, reports its effects, and ends with `done`.
package enum HostMessage: UInt8 {
    /// Create the server: time, the machine's number and name, the server's index, the number of peers, each peer's
    /// number and name, and Raft's state and the snapshot on the disk.
    case boot
    /// Run a job until it suspends: time, job.
    case run
    /// A sleep has reached its deadline: time, timer.
    case wake
    /// A call is over: time, call, the reply if there is one.
    case callDidEnd
    /// Handle a request: time, request, the type's mangled and plain names, arguments.
    case request
    /// Begin `run()`: time.
    case start
    /// Call a method of the lab's contract: time, and values that the lab defines.
    case contractCall
    /// The machine has crashed: time.
    case crash
    /// The answer to a message that the guest waits on in the middle of a step. It has no time, and gets no `done`.
    case answer
}

/// Submitted code can forge any of these.
package enum GuestMessage: UInt8 {
    /// A job is ready to run: job, whether it is isolated to an actor.
    case ready
    /// A task sleeps: timer, deadline.
    case timer
    /// A sleep ended early: timer.
    case timerIsOver
    /// The server makes an RPC: call, the type's mangled and plain names, the target machine, an optional timeout,
    /// arguments.
    case call
    /// The caller was cancelled: call.
    case callIsOver
    /// A handler begins: request.
    case handlerBegins
    /// A handler has returned: request, reply if there is one.
    case handlerAnswers
    /// There is no handler: name of the type.
    case handlerIsMissing
    /// `run()` threw an error: its description.
    case runThrew
    /// A line for the trace.
    case note
    /// The server misused the kit: an explanation.
    case misuse
    /// The server broke a rule of the simulation: a `SimulationFailure.Kind`.
    case simulationFailure
    /// The host's message has been handled: the server's state if it changed, and the result of a `contractCall`.
    case done

    // The guest waits for an `answer` to each of the following.

    /// Write to the disk: an optional encoding error, Raft's state, and the snapshot if it is new.
    case save
    /// The answer is a batch of random numbers.
    case random
    /// Run a callback of the graders: values that the lab defines. The answer is empty if the callback has returned. If
    /// it sleeps, the answer is the errand's number and the deadline.
    case errand
    /// An errand's sleep has ended: the errand's number, whether it was cancelled. The answer is as for `errand`.
    case errandResumes

    /// Whether the guest waits for the host after this message. This relies on the order of the cases.
    package var awaitsHost: Bool { rawValue >= Self.done.rawValue }
}

/// Replaces a saved value whose encoding failed, so that reading it reports the same error on both sides of the pipe.
package struct Unencodable: Encodable, Error, CustomStringConvertible {
    package let description: String

    package init(_ problem: String) { description = problem }

    package func encode(to encoder: any Encoder) throws { throw self }
}
