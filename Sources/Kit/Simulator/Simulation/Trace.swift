/// The kind of a trace event. Each module declares the kinds that it records.
public struct TraceKind: Sendable {
    /// The unique number that identifies the kind in the digest.
    public let code: UInt64
    /// The words between the subject and the object, as in `S1 crashes`.
    public let verb: StaticString
    /// Whether reports show events of this kind. Other events affect only the digest.
    public let isKept: Bool

    /// - Parameters:
    ///   - code: unique among all kinds.
    ///   - verb: the words between the subject and the object.
    ///   - isKept: whether reports show events of this kind.
    public init(code: UInt64, verb: StaticString, isKept: Bool = true) {
        self.code = code
        self.verb = verb
        self.isKept = isKept
    }

    /// A machine boots.
    public static let started = TraceKind(code: 1, verb: "starts")
    /// A machine crashes.
    public static let crashed = TraceKind(code: 2, verb: "crashes")
    /// Code on a machine logs a line. The event holds the text.
    public static let note = TraceKind(code: 3, verb: "notes:")
}

/// The details of an event, which are formatted only when they are displayed.
public protocol TraceDetail: AnyObject {
    /// Returns a one-line description.
    func describe(_ kind: TraceKind) -> String
}

/// One event in a trace.
public struct TraceEvent {
    /// When it happened.
    public let time: VirtualTime
    /// The kind of the event.
    public let kind: TraceKind
    /// The number of the machine that did it; nil for the test.
    public let subject: Int?
    /// The number of the other machine involved, if any.
    public let object: Int?
    /// The text of a note.
    public let text: String?
    /// The details of the event.
    public let detail: (any TraceDetail)?
}

/// Receives each event as it is recorded.
public protocol TraceListener: AnyObject {
    /// Called for each event. It must not affect the run.
    func traceDidRecord(_ event: TraceEvent)
}

/// The trace of a run: a digest of all events, and the most recent events in full.
public final class Trace {
    /// The digest of the run so far.
    public private(set) var digest = Digest()
    /// The number of displayable events recorded so far, including those that have been discarded.
    public private(set) var count = 0

    /// If set, events after this time affect the digest but are not stored.
    public var end: VirtualTime?

    /// Receives every event, including those that are not stored.
    public weak var listener: (any TraceListener)? {
        didSet { hasListener = listener != nil }
    }
    /// Whether there is a listener. Reading this is faster than loading the weak reference for each event.
    public private(set) var hasListener = false

    /// The first events of the run; nil unless they are being kept to compare two runs.
    package var firstEvents: [TraceEvent]?
    private static let mostFirstEvents: Int = 30_000

    /// The bytes of all messages and texts so far. Events keep those in memory, so their number alone is no bound.
    private var bytes: Int = 0
    /// The first events span at most this many bytes, and so do the latest.
    private static let mostBytes: Int = 50_000_000
    /// Whether the run has produced so little that all of it can be kept.
    package var isSmall: Bool { bytes <= Self.mostBytes }

    /// The run's clock.
    var now = VirtualTime.zero
    /// Set when the run ends, so that its cleanup is not traced.
    package internal(set) var isClosed = false

    private let capacity: Int
    /// Event number `n` is at `n % capacity`, with the value that `bytes` had then.
    private var ring: [(event: TraceEvent?, bytes: Int)] = []
    /// The number of the oldest stored event.
    private var oldest: Int = 0

    /// - Parameter capacity: how many events are kept in full. Fewer are kept if they are large.
    init(capacity: Int) {
        self.capacity = capacity
    }

    /// Adds an event.
    /// - Parameters:
    ///   - kind: what happened.
    ///   - subject: the machine that did it.
    ///   - object: the other machine involved.
    ///   - fingerprint: a hash of the event's contents, for the digest.
    ///   - text: the text of a note.
    ///   - detail: the details, which are formatted when the trace is displayed.
    public func record(
        _ kind: TraceKind, subject: Int?, object: Int? = nil, fingerprint: UInt64 = 0, text: String? = nil,
        detail: (any TraceDetail)? = nil
    ) {
        guard !isClosed else { return }
        if let text { count(bytes: text.utf8.count) }
        if kind.isKept, end.map({ now <= $0 }) ?? true {
            keep(
                TraceEvent(time: now, kind: kind, subject: subject, object: object, text: text, detail: detail))
        }
        if hasListener { notifyListener(kind, subject: subject, object: object, text: text, detail: detail) }
        digest.mix(now.nanoseconds ^ kind.code << 56)
        digest.mix(UInt64(truncatingIfNeeded: subject ?? -1) << 32 ^ UInt64(truncatingIfNeeded: object ?? -1))
        digest.mix(fingerprint)
        if let text { digest.mix(text) }
    }

    /// Sends an event to the listener without storing it or adding it to the digest. Check `hasListener` before you do
    /// any work to describe the event.
    public func notifyListener(
        _ kind: TraceKind, subject: Int?, object: Int? = nil, text: String? = nil, detail: (any TraceDetail)? = nil
    ) {
        guard !isClosed else { return }
        listener?.traceDidRecord(
            TraceEvent(time: now, kind: kind, subject: subject, object: object, text: text, detail: detail))
    }

    /// Counts memory that the details of events refer to.
    package func count(bytes: Int) { self.bytes += bytes }

    private func keep(_ event: TraceEvent) {
        defer { count += 1 }
        if count < Self.mostFirstEvents, isSmall { firstEvents?.append(event) }
        guard capacity > 0 else { return }
        if ring.count < capacity { ring.append((event, bytes)) } else { ring[count % capacity] = (event, bytes) }
        oldest = max(oldest, count + 1 - capacity)
        while !isSmall, bytes - ring[oldest % capacity].bytes > Self.mostBytes {
            ring[oldest % capacity].event = nil
            oldest += 1
        }
    }

    /// Adds one step of a machine to the digest.
    func mixStep(of machine: Int) {
        guard !isClosed else { return }
        digest.mix(now.nanoseconds ^ UInt64(truncatingIfNeeded: machine) << 48)
    }

    /// The stored events, oldest first.
    public var events: [TraceEvent] {
        capacity > 0 ? (oldest..<count).compactMap { ring[$0 % capacity].event } : []
    }
}
