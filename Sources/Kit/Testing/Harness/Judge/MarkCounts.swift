/// In how many runs of a test each of its marks was reached.
struct MarkCounts: Codable, Sendable {
    private(set) var runs: Int = 0
    private(set) var reached: [String: Int] = [:]

    init() {}

    init(ofRun marks: [String: Bool]) {
        runs = 1
        reached = marks.mapValues { $0 ? 1 : 0 }
    }

    mutating func add(_ other: MarkCounts) {
        runs += other.runs
        reached.merge(other.reached, uniquingKeysWith: +)
    }
}
