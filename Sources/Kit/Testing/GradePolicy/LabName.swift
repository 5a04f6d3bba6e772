import CElectives

/// The name of a lab, such as `Lab2` or `MIT4`, or of one of its parts, such as `Lab2A` or `MIT4B`.
package struct LabName: Hashable, Sendable, CustomStringConvertible {
    /// A sequence of labs. The raw value is what their names begin with.
    package enum Track: String, CaseIterable, Sendable {
        case standard = "Lab"
        /// The labs of MIT's 6.5840, under MIT's numbers.
        case mit = "MIT"

        /// The most digits that a lab's number has. A longer number, as in `MIT6824Exam` or `Lab2026Exam`, does not
        /// name a lab. Package.swift has the same rule, and `ManifestTests` compares the two.
        fileprivate var digitLimit: Int { self == .mit ? 1 : 2 }
    }

    package let track: Track
    private let digits: Substring
    /// Empty for a whole lab.
    private let letter: Substring

    /// The labs that are not divided into parts. A capital after their number begins a word, as in `MIT1Tests`.
    private static let undivided: [String] = ["MIT1"]

    /// Parses the lab or part at the start of a longer name, such as `Lab2A` in `Lab2ATests`. For a folder name such as
    /// `Lab2Raft`, only the result's `lab` is meaningful.
    package init?(startOf name: some StringProtocol) {
        guard let track = Track.allCases.first(where: { name.hasPrefix($0.rawValue) }) else { return nil }
        let rest = String(name).dropFirst(track.rawValue.count)
        self.track = track
        digits = rest.prefix { $0.isASCII && $0.isNumber }
        guard (1...track.digitLimit).contains(digits.count) else { return nil }
        let next = rest.dropFirst(digits.count).prefix(1)
        letter = next.allSatisfy(\.isUppercase) && !Self.undivided.contains(track.rawValue + digits) ? next : ""
    }

    /// Nil unless the whole text is the name of a lab or part.
    package init?(_ text: some StringProtocol) {
        guard let name = LabName(startOf: text), name.description == text else { return nil }
        self = name
    }

    /// The part that a requirement's number begins with: `Lab2A` for `2A`, and `MIT2A` for `MIT2A`.
    package init?(label: some StringProtocol) {
        guard let name = LabName(label) ?? LabName(Track.standard.rawValue + label) else { return nil }
        self = name
    }

    package var description: String { lab + letter }
    /// The lab's name, without a part's letter.
    package var lab: String { track.rawValue + digits }
    package var number: Int { Int(digits) ?? .max }
    package var isPart: Bool { !letter.isEmpty || Self.undivided.contains(lab) }
    /// The name of a part's folder of tests, such as `2A`.
    package var folder: String { String(digits + letter) }
    /// What rubrics call a part: `2A` for `Lab2A`, and `MIT2A` for `MIT2A`.
    package var label: String { track == .standard ? folder : description }

    /// The lab that a name begins with: `Lab2` for `Lab2A` and for `Lab2Raft`. Nil if it begins with none.
    package static func lab(of name: some StringProtocol) -> String? { LabName(startOf: name)?.lab }

    /// Whether a name, such as that of a lab, part, folder or test, begins with a lab of the 6.5840 track.
    package static func isOnTrack(_ name: some StringProtocol) -> Bool { LabName(startOf: name)?.track == .mit }

    private static let electives: [String] =
        String(cString: quorum_elective_labs()).split(separator: ",").map(String.init)

    /// Whether a name begins with an elective lab, which a course has only if it lists it.
    package static func isElective(_ name: some StringProtocol) -> Bool {
        lab(of: name).map(electives.contains) ?? false
    }

    /// Whether a name begins with an opt-in lab, which is built and graded only if an environment variable, a command
    /// or the course file selects it. Package.swift has the same rule.
    package static func isOnRequest(_ name: some StringProtocol) -> Bool { isOnTrack(name) || isElective(name) }

    /// Whether `part` equals `name`, or is a part of the lab `name`.
    package static func part(_ part: String, isIn name: String) -> Bool { part == name || lab(of: part) == name }
}
