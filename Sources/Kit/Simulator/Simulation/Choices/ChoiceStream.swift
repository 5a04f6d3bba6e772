/// The random choices that a run makes for one purpose, such as network delays.
///
/// In an ordinary run, the seed determines them. A `ChoiceBook` can override and record them, so that a run can be
/// partly replayed, changed at one point, or shrunk.
///
/// ```swift
/// var network = ChoiceStream(seed: simulator.seed, purpose: "network", in: simulator.choices)
/// let isLost = network.chance(0.1, about: ChoiceTopic("lost", 0, 1))     // false by default
/// ```
public struct ChoiceStream: RandomNumberGenerator, Sendable {
    @usableFromInline var generator: SeededGenerator
    @usableFromInline let book: ChoiceBook?
    private let purpose: String
    /// Whether the generator has been reseeded at the run's divergence point.
    private var isReseeded = false

    /// - Parameters:
    ///   - seed: the run's seed.
    ///   - purpose: the name of the stream. Each name has its own sequence.
    ///   - book: overrides the seed's choices. It is nil in an ordinary run.
    public init(seed: UInt64, purpose: String, in book: ChoiceBook? = nil) {
        generator = SeededGenerator(seed: seed, purpose: purpose)
        self.purpose = purpose
        self.book = book
    }

    /// Returns an arbitrary number, for lab code and for shuffles. Shrinking does not prefer smaller values.
    @inlinable
    public mutating func next() -> UInt64 {
        guard let book else { return generator.next() }
        return anyNumber(in: book)
    }

    /// Returns a number in `0..<bound`, or 0 if `bound` is 0. Shrinking prefers smaller values.
    @inlinable
    public mutating func next(
        below bound: UInt64, about topic: @autoclosure () -> ChoiceTopic = .unnamed
    ) -> UInt64 {
        guard let book else { return generator.next(below: bound) }
        let drawn = draw(for: book) { $0.next(below: bound) }
        return decide(drawn, below: bound, about: topic(), in: book)
    }

    /// Returns true with the given probability. Shrinking prefers false.
    /// - Parameters:
    ///   - probability: from 0 (never) to 1 (always).
    ///   - topic: the topic of the choice.
    @inlinable
    public mutating func chance(
        _ probability: Double, about topic: @autoclosure () -> ChoiceTopic = .unnamed
    ) -> Bool {
        guard let book else { return generator.chance(probability) }
        guard probability > 0 else { return false }
        let drawn = draw(for: book) { $0.chance(probability) }
        return decide(drawn ? 1 : 0, below: 2, about: topic(), in: book) == 1
    }

    /// Returns a duration from the range, in nanoseconds. Shrinking prefers shorter durations.
    @inlinable
    public mutating func nanoseconds(
        in range: ClosedRange<Duration>, about topic: @autoclosure () -> ChoiceTopic = .unnamed
    ) -> UInt64 {
        guard let book else { return generator.nanoseconds(in: range) }
        let shortest = range.lowerBound.wholeNanoseconds
        let drawn = draw(for: book) { $0.nanoseconds(in: range) } - shortest
        let bound = range.upperBound.wholeNanoseconds - shortest + 1
        return shortest + decide(drawn, below: bound, about: topic(), in: book)
    }

    /// Returns a duration from the range, with nanosecond resolution. Shrinking prefers shorter durations.
    public mutating func duration(in range: ClosedRange<Duration>) -> Duration {
        .nanoseconds(Int64(clamping: nanoseconds(in: range)))
    }

    // MARK: - With a book

    /// Draws from the generator, first reseeding it if the run has just diverged.
    @usableFromInline
    mutating func draw<Value>(for book: ChoiceBook, _ body: (inout SeededGenerator) -> Value) -> Value {
        if !isReseeded, let seed = book.divergenceSeed {
            isReseeded = true
            generator = SeededGenerator(seed: seed, purpose: purpose)
        }
        return body(&generator)
    }

    @usableFromInline
    mutating func anyNumber(in book: ChoiceBook) -> UInt64 {
        book.anyNumber(for: purpose, drawn: draw(for: book) { $0.next() })
    }

    /// - Parameter drawn: the generator's value, which applies unless the book overrides it.
    @usableFromInline
    func decide(_ drawn: UInt64, below bound: UInt64, about topic: ChoiceTopic, in book: ChoiceBook) -> UInt64 {
        book.decide(drawn, below: bound, for: purpose, about: topic)
    }

    /// Whether a `ChoiceBook` records or overrides this stream's choices, which ends with the run.
    var hasOpenBook: Bool { book.map { $0.lastStep == nil } ?? false }

    /// Draws a number that the book neither records nor overrides.
    mutating func seeded(below bound: UInt64) -> UInt64 {
        guard let book else { return generator.next(below: bound) }
        return draw(for: book) { $0.next(below: bound) }
    }

    /// Lets the book record or override a choice that the caller has already drawn.
    package func decide(_ drawn: Int, below bound: Int, about topic: ChoiceTopic) -> Int {
        guard let book else { return drawn }
        return Int(decide(UInt64(drawn), below: UInt64(bound), about: topic, in: book))
    }
}

/// The topic of a choice within a stream. Each topic is numbered independently, so removing a message between two
/// servers does not affect the messages between other servers.
public struct ChoiceTopic: Hashable, Sendable {
    /// A short name for what is chosen.
    public let word: String
    /// The machine involved.
    public let first: Int?
    /// The second machine involved.
    public let second: Int?

    /// - Parameters:
    ///   - word: a short name for what is chosen.
    ///   - first: the machine involved.
    ///   - second: the second machine involved.
    public init(_ word: String, _ first: Int? = nil, _ second: Int? = nil) {
        self.word = word
        self.first = first
        self.second = second
    }

    /// The default topic. Choices with the same number of alternatives then share one list.
    public static let unnamed = ChoiceTopic("")
}
