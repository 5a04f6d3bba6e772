/// Something that a program cannot do or show, and that the tests therefore do not ask of it.
package enum Limitation: String, CaseIterable, Sendable {
    /// It cannot run as a single server.
    case clusterOfOne
    /// It cannot count a store's duplicate table and waiting requests.
    case storeSizes
    /// Its store's snapshots list equal contents in any order.
    case orderedSnapshots
    /// Its state is read from outside, so the reading is no part of the solution, and can be in doubt.
    case ownState

    /// In grading, this variable lists what the course's form exempts, and a program's own list counts for nothing.
    package static let variable: String = "QUORUM_EXEMPTIONS"
}

extension Set<Limitation> {
    /// Reads the value of `Limitation.variable`.
    package init(listed: String) {
        self.init(listed.split(separator: ",").compactMap { Limitation(rawValue: "\($0)") })
    }

    /// The value of `Limitation.variable`.
    package var listed: String { map(\.rawValue).sorted().joined(separator: ",") }

    package func leavesOut(test: String) -> Bool { contains(.clusterOfOne) && test.contains("ClusterOfOne") }

    /// Says what a score lacks.
    /// - Parameters:
    ///   - leftOut: the tests that were asked for, but did not run.
    ///   - parts: the parts whose tests did run.
    package func notes(leftOut: [String], parts: [String]) -> [String] {
        var notes: [String] = []
        if contains(.storeSizes), parts.contains("Lab3A") {
            notes.append(
                "Not checked: the size of the duplicate table (3A.18), and the requests that are left waiting (3A.19).")
        }
        if leftOut.contains(where: leavesOut) {
            notes.append("Left out: the tests of a cluster of one, which this kind of solution need not run.")
        }
        return notes
    }
}
