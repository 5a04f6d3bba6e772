/// In how many runs of a test each of its marks was reached.
package struct MarkCounts: Codable, Sendable {
    package private(set) var runs: Int = 0
    package private(set) var reached: [String: Int] = [:]

    package init() {}

    init(ofRun marks: [String: Bool]) {
        runs = 1
        reached = marks.mapValues { $0 ? 1 : 0 }
    }

    package mutating func add(_ other: MarkCounts) {
        runs += other.runs
        reached.merge(other.reached, uniquingKeysWith: +)
    }
}
