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
    /// A crash ends its calls, so it cannot show that they would return.
    case returnsAfterCrash
    /// It cannot show which shards a group serves, and its configuration is only an estimate.
    case servedShards
    /// It is written for MIT's sharded store, which demands less than Lab 4. See `MITsLab4`.
    case extrasOfLab4

    /// In grading, this variable lists what the course's form exempts, and a program's own list counts for nothing.
    package static let variable: String = "QUORUM_EXEMPTIONS"

    /// What Sources/GoBridge/host/about.go lists.
    package static let ofMITsGo: Set<Limitation> = Set(allCases)

    /// Whether the solution that is being tested has it.
    package var applies: Bool { ProgramTraits.current.lacks.contains(self) }

    /// The tests that are about nothing else, each with its part.
    fileprivate var tests: [(part: String, method: String)] {
        switch self {
        case .storeSizes: [("Lab4A", "testManyAdministrators"), ("Lab4B", "testManyClientsComeAndGo")]
        case .returnsAfterCrash: [("MIT4A", "testShutdown")]
        case .extrasOfLab4: [("Lab4A", "testAnotherNumberOfShards")]
        default: []
        }
    }

    /// What goes unchecked, by part.
    fileprivate var gaps: [(part: String, text: String)] {
        switch self {
        case .storeSizes:
            [
                ("Lab3A", "the size of the duplicate table (3A.18), and the requests that are left waiting (3A.19)"),
                ("Lab4A", "the controller's tables (4A.11)"), ("Lab4B", "the groups' tables (4B.17)"),
            ]
        case .returnsAfterCrash: [("MIT4A", "that Submit() returns after a crash (MIT4A.6)")]
        case .servedShards:
            [
                ("Lab4B", "a group's own configuration and shards (4B.3, 4B.4, 4B.22, 4B.24)"),
                ("MIT5", "which shards a group serves (MIT5A.5, MIT5A.12)"),
            ]
        default: []
        }
    }
}

extension Set<Limitation> {
    /// Reads the value of `Limitation.variable`.
    package init(listed: String) {
        self.init(listed.split(separator: ",").compactMap { Limitation(rawValue: "\($0)") })
    }

    /// The value of `Limitation.variable`.
    package var listed: String { map(\.rawValue).sorted().joined(separator: ",") }

    /// - Parameter test: `Target.Class/method`.
    package func leavesOut(test: String) -> Bool {
        isOfOneServer(test)
            || contains { $0.tests.contains { test.hasPrefix($0.part + "Tests.") && test.hasSuffix("/" + $0.method) } }
    }

    private func isOfOneServer(_ test: String) -> Bool { contains(.clusterOfOne) && test.contains("ClusterOfOne") }

    /// Says what a score lacks.
    /// - Parameters:
    ///   - leftOut: the tests that were asked for, but did not run.
    ///   - parts: the parts whose tests did run.
    package func notes(leftOut: [String], parts: [String]) -> [String] {
        let gaps: [String] = Limitation.allCases.filter(contains).flatMap(\.gaps)
            .filter { gap in parts.contains { $0.hasPrefix(gap.part) } }.map(\.text)
        let omissions: [String] =
            (leftOut.contains(where: isOfOneServer) ? ["the tests of a cluster of one"] : [])
            + leftOut.filter { leavesOut(test: $0) && !isOfOneServer($0) }.sorted()
            .map { String($0.split(separator: "/").last ?? "") }
        let notes: [String?] = [
            gaps.isEmpty ? nil : "Not checked: \(gaps.joined(separator: "; ")).",
            omissions.isEmpty
                ? nil : "Left out: \(omissions.joined(separator: ", ")), which this kind of solution need not run.",
            contains(.extrasOfLab4) && parts.contains { $0.hasPrefix("Lab4") } ? MITsLab4.note : nil,
        ]
        return notes.compactMap(\.self)
    }
}
