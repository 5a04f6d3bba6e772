import CourseFile
import GradePolicy
import Foundation

/// The tests and their points. They come from a build without any submission, so that a submission cannot influence
/// them.
package struct Exam: Codable, Equatable, Sendable {
    package struct Test: Codable, Equatable, Sendable {
        /// `Target.Class/method`
        package internal(set) var name: String
        /// Such as `Lab2A`: the prefix of the target, or of a hidden test's class. Without one, the target's name.
        package let part: String
        package var points: Int
        package private(set) var isHidden: Bool
        /// True if it counts toward MIT's subtotal. Otherwise nil, so that stored exams keep their fingerprints.
        package let isMITs: Bool?

        package init(name: String, points: Int, isHidden: Bool = false, isMITs: Bool = false) {
            self.name = name
            part = TestName(name).coursePart
            self.isMITs = isMITs ? true : nil
            self.points = points
            self.isHidden = isHidden
        }

        /// This test as a hidden one with another name. It still counts for the same part.
        func hidden(as name: String) -> Test {
            var test: Test = self
            test.name = name
            test.isHidden = true
            return test
        }
    }

    package let tests: [Test]

    /// - Parameter tests: in the order of the score sheet.
    package init(tests: [Test]) {
        self.tests = tests
    }

    package var points: Int { tests.reduce(0) { $0 + $1.points } }

    /// The exam with the course's selection of tests and its points.
    /// - Parameter others: the tests of the other profiles. The course adds those that it gives points.
    func following(_ course: Course, others: [Test]) -> Exam {
        var seen = Set(tests.map(\.name))
        let candidates: [(Test, usual: Int?)] =
            tests.map { ($0, $0.points) } + others.filter { seen.insert($0.name).inserted }.map { ($0, nil) }
        return Exam(
            tests: candidates.compactMap { test, usual in
                course.points(of: TestName(test.name), usually: usual).map {
                    Test(
                        name: test.name, points: $0, isHidden: test.isHidden,
                        isMITs: usual != nil && test.isMITs == true)
                }
            })
    }

    /// The tests of some labs or parts.
    /// - Parameter labs: such as `Lab2` or `Lab2A`; all labs if there are none.
    package func limited(to labs: [String]) -> Exam {
        labs.isEmpty ? self : Exam(tests: tests.filter { test in labs.contains { test.part.hasPrefix($0) } })
    }
}
