import Foundation
import GradePolicy

extension Arguments {
    /// The number of seeds for each test: that of `--seeds`, or else the one that `swift test` would use.
    mutating func seedCount() throws -> Int {
        let option: String? = try option("--seeds")
        let variable: String = ProcessInfo.processInfo.environment["LAB_SEEDS", default: ""]
        guard let text = option ?? (variable.isEmpty ? nil : variable) else { return Course.current.seeds ?? 10 }
        guard let seeds = Int(text), (1...10_000).contains(seeds) else {
            let source: String = option == nil ? "LAB_SEEDS=" : "--seeds "
            throw CommandError("\(source)\(text) is not a number of seeds; write a number from 1 to 10000.", status: 2)
        }
        return seeds
    }
}
