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
        for course in [Course(), try read("labs = all\nprofile = standard 3"), try read("labs = Lab8")] {
            XCTAssertEqual(Set(try hasLab9(course)), [false])
        }
        XCTAssertEqual(Set(try hasLab9(read("labs = Lab2, Lab9\nprofile = standard 3"))), [true])
    }

    func testProfilesBeforeVersion3HaveNoLab9Tests() {
        XCTAssertThrowsError(try read("format = 2\nlabs = Lab9")) {
            XCTAssertEqual(
                "\($0)", "course.ini:2: the profile standard 2 has no tests of Lab9. Write profile = standard 6.")
        }
        let rubric = Rubric(lab: "Lab9Transactions", buildsOn: [], requirements: [])
        let points = [Revision.first, .second, .third].map {
            rubric.points(of: TestName("Lab9ATests.T/t"), declared: 5, in: Profile(.standard, at: $0))
        }
        XCTAssertEqual(points, [nil, nil, 5])
    }
}
