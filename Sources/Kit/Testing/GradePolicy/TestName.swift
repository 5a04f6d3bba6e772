/// The components of a test's name.
package struct TestName: Sendable {
    /// `2A` if its target is `Lab2ATests`, and `MIT2A` if it is `MIT2ATests`. Nil for any other target, such as that of
    /// a hidden test.
    package let part: Substring?
    package let method: Substring
    /// The target and the class.
    private let owners: [Substring]

    /// The name of the part under which puzzles are scored.
    package static let puzzlePart: String = "Puzzles"

    /// - Parameter name: `Target.Class/method`.
    package init(_ name: String) {
        let target = name.prefix { $0 != "." }
        part = LabName(startOf: target).flatMap { $0.isPart && target == "\($0)Tests" ? $0.label[...] : nil }
        method = name.split(separator: "/").last ?? ""
        owners = name.prefix { $0 != "/" }.split(separator: ".")
    }

    /// The name of the target for a folder of hidden tests. Like SwiftPM, it replaces what a module's name cannot hold.
    package static func target(ofFolder folder: String) -> String {
        let scalars: [Unicode.Scalar] = folder.unicodeScalars.enumerated().map { index, scalar in
            scalar.properties.isAlphabetic || index > 0 && ("0"..."9").contains(scalar) ? scalar : "_"
        }
        return String(String.UnicodeScalarView(scalars))
    }

    /// False if the name alone shows that students do not have the test.
    package var canBePublic: Bool { part != nil || owners == [Self.puzzlePart[...]] }

    /// The name that identifies the test in a course file, such as `Lab2A/testName`.
    package var key: String { "\(coursePart)/\(method)" }

    /// The part that receives this test's points, such as `Lab2A` if the name of its target or class starts with that.
    /// Otherwise it is the target's name.
    package var coursePart: String {
        owners.compactMap(LabName.init(startOf:)).first(where: \.isPart)?.description ?? String(owners.first ?? "")
    }

    /// The part in the test class's name, if the target's name specifies a different part and so overrides it.
    package var overriddenPart: String? {
        owners.compactMap(LabName.init(startOf:)).filter(\.isPart).map(\.description).first { $0 != coursePart }
    }

    /// Whether a name in a rubric, such as `testName`, `3B/testName` or `MIT4B/testName`, refers to this test.
    package func matches(_ name: String) -> Bool {
        guard let part, name.hasSuffix(method) else { return false }
        return name == method || name == "\(part)/\(method)"
    }
}
