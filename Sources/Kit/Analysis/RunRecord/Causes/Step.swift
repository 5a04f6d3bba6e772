/// An event on a machine, together with everything that the machine did in response at that instant.
final class Step {
    /// A variable that changed. For a log, `old` is the index at which it ended.
    struct Change {
        let name: String
        let old: RecordValue?
        var new: RecordValue
        /// For a log, the last index of a snapshot that the same step took or installed.
        var snapshotIndex: Int = 0
    }

    /// An arrival, a loss, a call or a fault; nil if the machine acted by itself, as on a timer, or if the cause is
    /// not known.
    let trigger: RecordEvent?
    /// The kind of the trigger, which is slow to copy.
    let kind: RecordKind?
    let machine: String
    let time: UInt64
    /// The numbers of the record's lines that belong to this step.
    var lines: [Int] = []
    /// The message that arrived, was lost or was held.
    var message: RecordedRun.Message?
    /// That message, or the request that it answers.
    var request: RecordedRun.Message?
    /// The step that sent `message` and, if it is a reply, the step that received the corresponding request. If the
    /// cause is not known, the steps that may be it.
    var sources: [Int] = []
    var changes: [Change] = []
    /// Notes, applied entries and returning operations.
    var effects: [RecordEvent] = []
    var sent: [RecordedRun.Message] = []
    /// Whether the step is a duplicate delivery of a request, or a restart.
    var isRepeat: Bool = false
    /// Whether the request's handler returned nil.
    var isUnanswered: Bool = false
    /// Whether its call failed because the server has no handler for it.
    var lacksHandler: Bool = false
    /// The reply to the request that this step received, if a later step sent that reply.
    var laterReply: (message: RecordedRun.Message, time: UInt64)?
    /// Whether the step received a request to which the record shows no reply.
    var isStillOpen: Bool = false
    var foundNoHandler: Bool = false
    /// Whether a reply may have been sent but not recorded.
    var mayMissReply: Bool = false
    /// See `signature(isExact:)`. Read the lazy properties only when all steps have been built.
    private(set) lazy var exact: Int = signature(isExact: true)
    private(set) lazy var shape: Int = signature(isExact: false)

    init(trigger: RecordEvent?, machine: String, time: UInt64) {
        self.trigger = trigger
        kind = trigger?.kind
        self.machine = machine
        self.time = time
        if let trigger { lines = [trigger.line] }
    }

    var isRequest: Bool { kind == .receive && message?.isReply == false }
    /// Whether a call of this machine ends, with or without a reply.
    var endsCall: Bool { kind == .lost || kind == .receive && !isRequest }
    private(set) lazy var isFault: Bool =
        message == nil && [.start, .crash, .power, .cut, .mend, .network, .test].contains(kind)
    /// Whether the step is only part of the run's setup.
    var isSetUp: Bool {
        kind == .start && !isRepeat || time == 0 && trigger?["text"] == .text("is connected")
    }
    /// Whether the step did more than send and receive messages.
    private(set) lazy var hasEffect: Bool = !isIdleCall && (!changes.isEmpty || !effects.isEmpty || kind == .call)
    /// Whether the test only submitted a command to a server that is not the leader.
    var isIdleCall: Bool {
        kind == .call && changes.isEmpty && effects.map { $0["output"] } == [.text("not the leader")]
    }
    /// Whether an operation returns in this step.
    var hasReturn: Bool { effects.contains { $0.kind == .answer } }
    /// The other machine involved in this step's message.
    private(set) lazy var peer: String? = message.map { $0.from == machine ? $0.to : $0.from }
}

extension RecordValue {
    /// For a change of a log: the first index that changed, and the index at which the log now ends.
    var logStart: Int { self["from"]?.number ?? 1 }
    var logEnd: Int { logStart - 1 + (self["terms"]?.list?.count ?? 0) }

    /// The terms of the new entries, without those that the server knows only through a snapshot.
    func logTerms(after snapshotIndex: Int) -> [RecordValue] {
        let covered: Int = snapshotIndex < logStart ? 0 : snapshotIndex - max(1, logStart) + 1
        return Array((self["terms"]?.list ?? []).dropFirst(max(0, covered)).drop { $0 == .number(0) })
    }
}
