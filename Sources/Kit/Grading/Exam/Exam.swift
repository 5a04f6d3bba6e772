import GradePolicy
import Foundation

/// What a submission is asked: the tests, and what each is worth. It comes from a build without any submission, so that
/// no submission has a say in it.
package struct Exam: Codable, Equatable, Sendable {
    /// One test.
    package struct Test: Codable, Equatable, Sendable {
        /// `Target.Class/method`
        package let name: String
        /// `Lab2A`: what the target, or the class of a hidden test, begins with; else the target.
        package let part: String
        package let points: Int
        /// Whether only the instructor knows it.
        package let isHidden: Bool
        /// True if it counts toward MIT's subtotal. Otherwise nil, so that stored exams keep their fingerprints.
        package let isMITs: Bool?

        /// - Parameters:
        ///   - name: `Target.Class/method`
        ///   - points: what it is worth.
        ///   - isHidden: whether only the instructor knows it.
        ///   - isMITs: whether it counts toward MIT's subtotal.
        package init(name: String, points: Int, isHidden: Bool = false, isMITs: Bool = false) {
            self.name = name
            part = TestName(name).coursePart
            self.isMITs = isMITs ? true : nil
            self.points = points
            self.isHidden = isHidden
        }
    }

    package let tests: [Test]

    /// - Parameter tests: in the order in which people read of them.
    package init(tests: [Test]) {
        self.tests = tests
    }

    /// The points of all tests.
    package var points: Int { tests.reduce(0) { $0 + $1.points } }

    /// - Parameter others: the tests of all profiles. The course adds those to which it gives points.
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
