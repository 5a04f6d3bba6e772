import Foundation
import GradePolicy
import KitSupport

/// An instructor's choices: the labs, the profile and the points. Whatever it does not set keeps its default.
package struct Course: Equatable, Sendable {
    /// The format version of the course file; nil if there is no course file.
    package var format: Int?
    package var name: String?
    /// Labs and parts, such as `Lab2` and `Lab3A`, in the order in which they are taught. Nil for all.
    package var labs: [String]?
    /// The forms in which the course takes submissions.
    package var forms: [Form] = [.swift]
    package var profile: Profile?
    package var safetyCap: Int?
    /// Whether the cap comes from the version of the tests that a file of format 1 or 2 meant.
    package var impliesSafetyCap: Bool = false
    /// Says how to update a file of format 1 or 2.
    package var upgradeNote: String?
    /// Says how to choose the cap, if the file names no format and may just as well be new. Only work that is already
    /// graded can do without that choice, because it keeps the cap that it has.
    package var safetyCapDoubt: String?
    package var seeds: Int?
    /// The point total to which a part is scaled, keyed by the part's name.
    package var partPoints: [String: Int] = [:]
    /// The points of individual tests, keyed by names such as `Lab2A/testName`.
    package var testPoints: [String: Int] = [:]
    /// The tests that are switched off, as `Lab2A/testName`.
    package var testsOff: Set<String> = []
    /// The instructor's own files and folders that a release includes.
    package var extraFiles: [String] = []
    /// The points of each assigned puzzle, by its number.
    package var puzzles: [Int: Int] = [:]
    /// The labs and parts that a puzzle may solve although they lack a deadline or a late limit.
    package var revealedParts: [String] = []

    /// The lines below `[hidden points]` that match no available test.
    package var absentTests: [AbsentTest] = []
    /// The time zone of deadlines, and of local submission times in a course system's downloads.
    package var timeZone: TimeZone?
    /// The default late policy, which an assignment can override.
    package var latePolicy: LatePolicy = LatePolicy()
    /// The late policies of individual assignments, keyed by lab or part.
    package var latePolicies: [String: LatePolicy] = [:]
    /// The hours by which each student may be late without a penalty, over all assignments.
    package var lateHours: Int?

    /// Creates a course with all default settings.
    package init() {}

    /// The profile that applies unless a variable or an option names another.
    package var effectiveProfile: Profile { profile ?? .standard }

    /// The course file's name, in the kit's top folder.
    package static let fileName: String = "course.ini"
    /// The variable that names another course file, or `none`.
    package static let variable: String = "LAB_COURSE"

    /// How many seeds each test runs with, unless the course or an option says otherwise.
    package static let defaultSeeds: Int = 10

    /// The name of a puzzle among the tests of a score sheet.
    package static func test(ofPuzzle number: Int) -> String { "\(TestName.puzzlePart)/puzzle\(number)" }

    /// Reads the course of a kit. Without a course file, the course changes nothing.
    /// - Parameters:
    ///   - override: the value of `LAB_COURSE`.
    ///   - hidden: folders of hidden tests outside the kit.
    package init(ofKit kit: String, override: String?, hidden: [String] = []) throws(Problem) {
        let named = override.flatMap { $0.isEmpty ? nil : $0 }
        let path = named ?? "\(kit)/\(Self.fileName)"
        // `attributesOfItem` also sees a dangling link, which must not pass for a missing file.
        guard named != "none", named != nil || (try? FileManager.default.attributesOfItem(atPath: path)) != nil else {
            self.init()
            return
        }
        let limit = 1_000_000
        guard let file = FileHandle(forReadingAtPath: path), let data = try? file.read(upToCount: limit + 1) ?? Data()
        else { throw Problem("the course file \(path) cannot be read. Check its name and permissions.") }
        guard data.count <= limit else {
            throw Problem("\(path) is over 1 MB, the limit for a course file. labs init writes one.")
        }
        let catalogue = TestCatalogue(kit: kit, hidden: hidden)
        self = try CourseReader.read(data, named: named ?? Self.fileName, against: catalogue)
    }

    /// Whether the course has a part, such as `Lab2A`. Hidden tests that belong to no lab are always included.
    package func includes(part: String) -> Bool {
        guard let labs, let lab = LabName.lab(of: part) else { return true }
        return labs.contains(part) || labs.contains(lab)
    }

    /// What a test is worth in this course, before its part is scaled. Giving points to a test adds it to the profile.
    /// - Parameter usual: its points in the profile; nil if the profile does not have it.
    /// - Returns: nil if the course does not have the test.
    package func points(of test: TestName, usually usual: Int?) -> Int? {
        let key: String = test.key
        if let puzzle = puzzles.first(where: { Self.test(ofPuzzle: $0.key) == key }) { return puzzle.value }
        if key.hasPrefix("\(TestName.puzzlePart)/puzzle") { return nil }
        return includes(part: test.coursePart) && !testsOff.contains(key) ? testPoints[key] ?? usual : nil
    }

    /// The course's parts, in the order in which they are taught.
    /// - Parameters:
    ///   - all: the parts that the kit has.
    ///   - track: the track to use if the course lists no labs.
    package func parts(of all: [String], on track: LabName.Track = .standard) -> [String] {
        labs?.flatMap { name in all.filter { LabName.part($0, isIn: name) } }
            ?? all.filter { LabName(startOf: $0)?.track == track && !LabName.isElective($0) }
    }

    /// Whether the course lists a lab or part of the 6.5840 track.
    package var hasTrack: Bool { labs?.contains(where: LabName.isOnTrack) ?? false }

    /// Whether the course lists an elective lab or a part of one.
    package var hasElective: Bool { labs?.contains(where: LabName.isElective) ?? false }

    /// Whether a name belongs to an opt-in lab (an elective or the 6.5840 track) that the course has not enabled.
    package func leavesUnrequested(_ name: String) -> Bool {
        LabName.isOnTrack(name) && !hasTrack || LabName.isElective(name) && !hasElective
    }
}

extension SurveyLine {
    /// The test's points in a course; nil if the course or the profile excludes the test.
    package func points(in course: Course, profile: Profile) -> Int? {
        course.points(of: TestName(test), usually: points[profile.rawValue])
    }
}
