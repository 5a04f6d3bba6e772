/// The name of a test, taken apart.
package struct TestName: Sendable {
    /// `2A` if its target is `Lab2ATests`. Nil for any other target, such as that of a hidden test.
    package let part: Substring?
    package let method: Substring
    /// The target and the class.
    private let owners: [Substring]

    /// - Parameter name: `Target.Class/method`.
    package init(_ name: String) {
        let target = name.prefix { $0 != "." }
        part = target.hasPrefix("Lab") && target.hasSuffix("Tests") ? target.dropFirst(3).dropLast(5) : nil
        method = name.split(separator: "/").last ?? ""
        owners = name.prefix { $0 != "/" }.split(separator: ".")
    }

    /// The part that its points count for: `Lab2A` if the target or the class begins so, and otherwise the target.
    package var coursePart: String {
        for owner in owners where owner.hasPrefix("Lab") {
            let number = owner.dropFirst(3).prefix(while: \.isNumber)
            if !number.isEmpty, owner[number.endIndex...].first?.isUppercase == true {
                return String(owner[...number.endIndex])
            }
        }
        return String(owners.first ?? "")
    }

    /// `Lab2` for `Lab2A`. Nil for a part that belongs to no lab, such as a target of hidden tests.
    package static func lab(of part: String) -> String? {
        let number = part.dropFirst(3).prefix(while: \.isNumber)
        return part.hasPrefix("Lab") && !number.isEmpty ? "Lab\(number)" : nil
    }

    /// Whether a rubric means this test by `testName` or `3B/testName`.
    package func matches(_ name: String) -> Bool {
        guard let part, name.hasSuffix(method) else { return false }
        return name == method || name == "\(part)/\(method)"
    }
}
