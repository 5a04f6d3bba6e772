import BuildLayout
import CourseFile
import Foundation
import GradePolicy

/// Decides which labs a name means, and so which must be built.
enum LabSelection {
    /// The user's own `LAB_ONLY`.
    static let only: String = ProcessInfo.processInfo.environment["LAB_ONLY"] ?? ""

    /// The variables that build a lab or test which the default build omits.
    static func request(for name: String?) -> [String: String] {
        let parts = name.map(parts(of:)) ?? (only.isEmpty ? Course.current.labs ?? [] : [])
        let isBuilt = parts.contains { part in only.split(separator: ",").contains { part.hasPrefix($0) } }
        let requested = parts.filter(LabName.isOnRequest)
        let isMeant = requested == parts || !requested.allSatisfy(Course.current.leavesUnrequested)
        guard !requested.isEmpty, isMeant, !isBuilt else { return LaterLabs.request(for: parts) }
        let meant = name == nil ? parts : requested
        return ["LAB_ONLY": Set(meant.compactMap(LabName.lab)).sorted().joined(separator: ",")]
    }

    /// The labs that a lab's, part's or test's name can mean, such as `Lab2`; empty if that is not known. Where several
    /// labs have a test of that name, `LAB_ONLY` or else the course's track decides.
    static func labs(of name: String) -> [String] {
        let all = Set(parts(of: name).compactMap(LabName.lab)).sorted()
        let asked = all.filter { lab in only.split(separator: ",").contains { lab.hasPrefix($0) || $0.hasPrefix(lab) } }
        let taught = all.filter { LabName.isOnTrack($0) == Course.current.hasTrack }
        return [asked, taught].first { !$0.isEmpty } ?? all
    }

    /// The variables that build only these labs, if there are any.
    static func limit(to labs: [String]) -> [String: String] {
        labs.isEmpty ? request(for: nil) : ["LAB_ONLY": labs.joined(separator: ",")]
    }

    /// The lab or part that a name begins with, or else its target, or else the parts that have a test of that name.
    static func parts(of name: String) -> [String] {
        let test = TestName(name)
        if name.hasPrefix("Own"), let lab = LabName.lab(of: name.dropFirst(3)) { return [lab] }
        guard LabName.lab(of: test.coursePart) == nil, !name.contains(".") else { return [test.coursePart] }
        return TestCatalogue(kit: Kit.root).tests().filter { $0.method == test.method }.map(\.part)
    }
}
