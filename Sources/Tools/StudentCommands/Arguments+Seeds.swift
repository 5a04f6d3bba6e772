import CourseFile
import Foundation
import GradePolicy

extension Arguments {
    /// The number of seeds for each test: that of `--seeds`, or else the one that `swift test` would use.
    /// - Parameter runsTests: if false, `LAB_SEEDS` is ignored.
    mutating func seedCount(runsTests: Bool = true) throws -> Int {
        let option: String? = try option("--seeds")
        let variable: String = runsTests ? ProcessInfo.processInfo.environment["LAB_SEEDS", default: ""] : ""
        guard let text = option ?? (variable.isEmpty ? nil : variable) else { return Course.current.seeds ?? 10 }
        guard let seeds = Int(text), (1...1_000_000).contains(seeds) else {
            let source: String = option == nil ? "LAB_SEEDS=" : "--seeds "
            throw CommandError(
                "\(source)\(text) is not a number of seeds; write a number from 1 to 1000000.", status: 2)
        }
        return seeds
    }
}
