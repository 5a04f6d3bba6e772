import Foundation

/// The names by which people ask for tests. `Tests/<Lab>/2A` holds the graders of the part `Lab2A`, in the lab `Lab2`.
package enum CourseParts {
    /// All labs and parts of a kit, in order.
    package static func names(in kit: String) -> [String] {
        func contents(_ path: String) -> [String] { (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? [] }
        let parts = contents("\(kit)/Tests").filter { $0.hasPrefix("Lab") }.flatMap { contents("\(kit)/Tests/\($0)") }
            .filter { $0.first?.isNumber == true }
        return Set(parts.flatMap { ["Lab\($0)", "Lab\($0.prefix(while: \.isNumber))"] }).sorted()
    }
}
