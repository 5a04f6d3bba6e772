import Bookkeeping
import CourseFile
import Foundation
import GradePolicy
import Grading

/// `labs report`: writes the class page from a folder of grades.
func report(_ arguments: inout Arguments) throws {
    let out = try arguments.option("--out")
    let folders = try arguments.rest()
    guard folders.count == 1, let folder = folders.first else {
        throw CommandError("name one folder of grades. labs merge combines several.", status: 2)
    }
    let grades = try withCommandErrors { try GradesFolder(folder) }
    for sentence in grades.unreadable { note("note: \(sentence), so the page leaves it out") }
    guard !grades.assignments.flatMap(grades.records).isEmpty else {
        let remedy: String =
            grades.retirementNotices.first.map { "(\($0.line))" } ?? grades.interruptionAdvice
            ?? "Name the --to folder of labs grade --class."
        throw CommandError("\(folder) holds no grades. \(remedy)", status: 2)
    }
    let current = try withCommandErrors { try ClassGrades(grades, about: [], options: .ofCourse) }
    let page = ClassPage.html(title: Course.current.name ?? "The class", of: current)
    let file = out ?? "\(folder)/class.html"
    if out == nil { Secrets.close(file) }
    do { try Secrets.write(Data(page.utf8), to: file) } catch {
        throw CommandError("\(file) cannot be written. Name another file with --out.", status: 2)
    }
    print("Wrote \(file). It shows every grade and the hidden tests, so keep it from students.")
    for line in current.pageNotices { print(line) }
}
