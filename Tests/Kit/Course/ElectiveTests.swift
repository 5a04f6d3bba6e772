import CourseFile
import Foundation
import GradePolicy
import XCTest

@testable import CourseCommands
@testable import InstructorCommands

/// Lab 9 changes nothing for a course that does not list it.
final class ElectiveTests: XCTestCase {
    private func read(_ text: String) throws -> Course {
        try CourseReader.read(Data(text.utf8), named: "course.ini", against: TestCatalogue(kit: repository))
    }

    private func hasLab9(_ course: Course) throws -> [Bool] {
        let catalogue = TestCatalogue(kit: repository)
        let labs = try CourseLab.all(in: repository)
        let scope = try ReleaseScope(course: course, through: nil, catalogue: catalogue, labs: labs)
        return [
            course.parts(of: catalogue.parts).contains("Lab9A"),
            labs.filter(course.grades).contains { $0.number == "Lab9" },
            scope.labs.contains { $0.number == "Lab9" },
            !course.leavesUnrequested("Lab9A"),
            course.labsToBuild(for: [], hidden: []).contains("Lab9"),
        ]
    }

    func testLab9IsIncludedOnlyIfCourseListsIt() throws {
        for course in [Course(), try read("labs = all"), try read("labs = Lab8")] {
            XCTAssertEqual(Set(try hasLab9(course)), [false])
        }
        XCTAssertEqual(Set(try hasLab9(read("labs = Lab2, Lab9"))), [true])
    }
}
