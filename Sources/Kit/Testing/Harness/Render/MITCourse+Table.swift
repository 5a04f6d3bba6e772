import Foundation
import GradePolicy
import KitSupport

extension MITCourse {
    /// Nil unless a whole repository is being tested.
    static let current: MITCourse? = ProcessInfo.processInfo.environment[variable].flatMap(MITCourse.init)

    /// A row for each of MIT's labs.
    func table(of totals: Totals) -> [String] {
        let width: Int = labs.map(\.title.count).max() ?? 0
        return labs.map { $0.title.padding(toLength: width + 2, withPad: " ", startingAt: 0) + result(of: $0, totals) }
    }

    private func result(of lab: Lab, _ totals: Totals) -> String {
        guard !lab.name.isEmpty else { return "stays with MIT's own tester" }
        let sums: [Totals.Sum] = totals.parts.filter { lab.parts.contains($0.name) }
        guard !sums.isEmpty else { return lab.parts.isEmpty ? "not begun" : "not run" }
        func sum(_ figure: (Totals.Sum) -> Int) -> Int { sums.reduce(0) { $0 + figure($1) } }
        let names: [String] = lab.parts.count == 1 ? lab.parts : lab.parts.compactMap(LabName.lab).uniqued()
        return "\(names.joined(separator: " and ")): \(sum(\.earned)) of \(counted(sum(\.worth), "point")), "
            + "\(sum(\.passed)) of \(counted(sum(\.tests), "test"))"
    }
}
