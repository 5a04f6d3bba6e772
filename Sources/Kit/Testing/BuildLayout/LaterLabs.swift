import CLaterLabs
import GradePolicy

/// The labs that a plain `swift test` leaves out, to shorten the first build. Unlike electives, they are graded by
/// default.
package enum LaterLabs {
    /// Adds them to a build that has no `LAB_ONLY`.
    package static let request: [String: String] = ["QUORUM_LATER_LABS": "1"]

    private static let labs: [String] = String(cString: quorum_later_labs()).split(separator: ",").map(String.init)

    /// Whether a name, such as that of a part or a test, begins with one of these labs.
    package static func contain(_ name: String) -> Bool { LabName.lab(of: name).map(labs.contains) ?? false }

    /// The variables that a build needs for these parts, or for all labs if there are none.
    package static func request(for parts: [String]) -> [String: String] {
        parts.isEmpty || parts.contains(where: contain) ? request : [:]
    }
}
