import CourseFile
import Foundation
import XCTest

@testable import Grading

final class GradedFormTests: XCTestCase {
    private let catalogue = TestCatalogue(kit: "/" + #filePath.split(separator: "/").dropLast(4).joined(separator: "/"))

    private func parts(_ names: String..., where isOn: (String) -> Bool = { _ in true }) -> DueParts {
        let tests = catalogue.tests().filter { names.contains($0.part) && isOn($0.method) }
        return DueParts(tests: tests.map { ($0.part, $0.method) }, in: catalogue)
    }

    func testPartsSayWhatAProgramNeeds() {
        let all = [parts("Lab2C", "MIT3C"), parts("MIT3D"), parts("Lab2A", "Lab3A"), parts("Lab3B")]
        XCTAssertEqual(all.map(\.hasStore), [false, false, true, true])
        XCTAssertEqual(all[2].names, ["Lab2A", "Lab3A"])
        XCTAssertEqual(all.map(\.hasSnapshots), [false, true, false, true])
        // This test has a store, which need not call Raft's Snapshot.
        XCTAssertFalse(parts("Lab3B") { $0 == "testSnapshotRPC" }.hasSnapshots)
    }

    func testOnlyMITsGoIsExempt() {
        let exam = Exam(
            tests: ["Lab2ATests.A/testAClusterOfOne", "Lab3ATests.A/testBasic"].map { Exam.Test(name: $0, points: 1) })
        let forms = Form.builtIn.map(\.graded)
        XCTAssertEqual(forms.map { $0.exam(from: exam).tests.count }, [2, 2, 2, 1])
        XCTAssertEqual(forms.map { $0.notes(on: exam).count }, [0, 1, 1, 3])
    }

    func testTheCourseChoosesMITsEdition() {
        func build(_ year: Int?, _ parts: DueParts) -> String {
            MITGoForm(year: year).recipe(for: parts) { _ in true }.build
        }
        XCTAssert(build(2021, parts("MIT3D")).contains("QUORUM_MIT_EDITION=2021 "))
        XCTAssert(build(nil, parts("MIT3D")).contains("QUORUM_MIT_EDITION=strict "))
        XCTAssertFalse(build(nil, parts("MIT3C")).contains("QUORUM_MIT_EDITION"))
    }

    /// With another digest, a stored grade would seem to belong to another submission.
    func testDigestsOfStoredGradesStay() {
        XCTAssertEqual(
            Form.builtIn.map { String(decoding: $0.graded.digested.joined(), as: UTF8.self) },
            [
                "",
                "python3 -Im compileall -qq . ; python3 -Im py_compile quorum.py raft.py store.py\npython3 -S store.py",
                "go build -o quorum.out .\n./quorum.out",
                #"built=$("$QUORUM_GO_BUILDER" "$TMPDIR" ifPossible .) && cp "$built" quorum.out"# + "\n./quorum.out",
            ])
    }
}
