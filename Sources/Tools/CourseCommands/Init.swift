import CourseFile
import Foundation
import GradePolicy

/// `labs init`: writes the course file, or shows the course if the file exists.
func initialise(_ arguments: inout Arguments) throws {
    let name = try arguments.option("--name")
    let track = try arguments.option("--track")
    let labs = try arguments.rest()
    if let track, track != "6.5840" {
        throw CommandError("there is no track '\(track)'. Write --track 6.5840, or omit it for Labs 1 to 8.", status: 2)
    }
    guard track == nil || labs.isEmpty else {
        throw CommandError("--track chooses all its labs. Omit it, and name yours: labs init MIT2 MIT3A.", status: 2)
    }
    let variable: String = ProcessInfo.processInfo.environment[Course.variable] ?? ""
    guard variable != "none" || LaunchVariable.kitIsCached.value == nil else {
        throw CommandError(
            "an installed kit cannot hold a course. Unset \(Course.variable), to write one here.", status: 2)
    }
    let path: String = ["", "none"].contains(variable) ? Kit.path(Course.fileName) : variable
    let catalogue = TestCatalogue(kit: Kit.root)
    if FileManager.default.fileExists(atPath: path) {
        guard name == nil, track == nil, labs.isEmpty else {
            throw CommandError("\(path) already exists. Edit it, or delete it to start again.", status: 2)
        }
        try Course.current.checkSafetyCap()
        return print("\(path) is valid. \(try Course.current.overview(in: catalogue))")
    }
    guard name?.contains(where: \.isNewline) != true, name?.allSatisfy(\.isWhitespace) != true else {
        throw CommandError("--name must be one line of text.", status: 2)
    }
    for lab in labs { try Kit.check(lab: lab) }
    var course = Course()
    course.name = name ?? "Distributed Systems"
    let all = course.parts(of: catalogue.parts, on: track == nil ? .standard : .mit).compactMap(LabName.lab)
    guard !(labs + all).isEmpty else {
        throw CommandError("this kit does not have those labs. Run labs init in a full clone of Quorum.", status: 2)
    }
    course.labs = labs.isEmpty ? Set(all).sorted() : labs
    course.profile = .chosen
    course.safetyCap = Profile.defaultSafetyCap
    course.seeds = Course.defaultSeeds
    let text = course.text(for: .instructor)
    do { _ = try CourseReader.read(Data(text.utf8), named: Course.fileName, against: catalogue) } catch {
        throw CommandError("the course file would be invalid: \(error)", status: 2)
    }
    do { try text.write(toFile: path, atomically: true, encoding: .utf8) } catch {
        throw CommandError("\(path) cannot be written. Check that its folder exists, and its permissions.", status: 2)
    }
    print("Wrote \(path). \(try course.overview(in: catalogue))")
    print("Edit and commit it. labs init checks it, and labs release --to DIR writes the students' repository.")
}

extension Course {
    fileprivate func overview(in catalogue: TestCatalogue) throws -> String {
        let parts = parts(of: catalogue.parts).map { part in partPoints[part].map { "\(part) (\($0) points)" } ?? part }
        var notes: [String] = try unusedHiddenTests(in: catalogue) + puzzleNotes(in: catalogue)
        if let upgradeNote { notes.append(upgradeNote) }
        if lateHours != nil, latePolicies.values.allSatisfy({ $0.deadline == nil }) {
            notes.append("late-hours has no effect yet. Add a deadline below a line such as [Lab2A].")
        }
        for name in latePolicies.keys.sorted() {
            notes += latePolicy(of: name).warnings(for: name, lateHours: lateHours, zone: timeZone)
        }
        return "The course has \(parts.joined(separator: ", ")). Its profile is \(effectiveProfile.rawValue)."
            + notes.map { "\nnote: \($0)" }.joined()
    }
}
