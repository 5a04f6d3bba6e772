import BuildLayout
import XCTest

/// The commands that the kit prints for the user to copy.
final class SuggestedCommandTests: XCTestCase {
    func testACommandKeepsEveryPartOfItsSetup() throws {
        let other = try XCTUnwrap(BuildLayout.System.allCases.first { $0 != .standard })
        let here = FileManager.default.currentDirectoryPath
        let environments: [([String: String], String)] = [
            (["LAB_SOLUTION": "", "LAB_SEEDS": "3"], ""),
            (["LAB_SOLUTION": "it's mine"], #"LAB_SOLUTION='it'\''s mine' "#),
            (["LAB_PROFILE": "strict 7", "LAB_COURSE": "a b.ini"], "LAB_PROFILE='strict 7' LAB_COURSE='a b.ini' "),
        ]
        let layouts: [(BuildLayout?, String)] = [
            (nil, ""), (BuildLayout(.standard, scratch: here + "/.build"), ""),
            (BuildLayout(.standard, scratch: here + "/.build/reference"), " --scratch-path .build/reference"),
            (BuildLayout(other, scratch: "/a b"), " --build-system \(other) --scratch-path '/a b'"),
        ]
        for (environment, variables) in environments {
            for (layout, options) in layouts {
                for (graders, option) in [(nil, ""), ("week 3/$old.xctest", " --graders 'week 3/$old.xctest'")] {
                    let setup = CommandSetup(environment, layout: layout, graders: graders)
                    XCTAssertEqual(
                        SuggestedCommand(variables: ["LAB_SEED=2"], filter: "Lab2ATests.T/t", in: setup).line,
                        "\(variables)LAB_SEED=2 swift test\(options) --filter 'Lab2ATests.T/t$'")
                    XCTAssertEqual(
                        SuggestedCommand(labs: ["replay", "my runs/a.json"], in: setup).line,
                        "\(variables)swift run\(options) labs replay 'my runs/a.json'\(option)")
                }
            }
        }
    }

    func testTheLayoutFollowsFromAProgramsPath() throws {
        let root = NSTemporaryDirectory() + UUID().uuidString
        let files = FileManager.default
        defer { try? files.removeItem(atPath: root) }
        try files.createDirectory(atPath: root + "/x86_64-linux/debug/T.xctest", withIntermediateDirectories: true)
        try files.createSymbolicLink(atPath: root + "/debug", withDestinationPath: "x86_64-linux/debug")
        XCTAssertEqual(BuildLayout(of: root + "/debug/T.xctest"), BuildLayout(.native, scratch: root))
        XCTAssertEqual(BuildLayout(of: "/b/out/Products/Debug/T-test-runner"), BuildLayout(.swiftbuild, scratch: "/b"))
    }

    func testACommandBuildsTheLabOfItsTests() {
        let rows: [(filter: String, only: String, expected: String?)] = [
            ("Lab2A", "", nil), ("MIT1Tests.T/t", "", "MIT1"), ("Exam.MIT4BExam/t", "", "MIT4"),
            ("MITExam.T/t", "", nil), ("Exam.Lab9BHidden/t", "", "Lab9"), ("Lab90ATests.T/t", "", nil),
            ("Lab3A", "Lab2", "Lab3"), ("MIT2B", "Lab2,MIT2", "Lab2,MIT2"), ("Exam.Lab2AExam/t", "Lab2", "Lab2"),
        ]
        for (filter, only, expected) in rows {
            let line = SuggestedCommand(filter: filter, in: CommandSetup(["LAB_ONLY": only])).line
            XCTAssert(line.hasPrefix((expected.map { "LAB_ONLY=\($0) " } ?? "") + "swift test"), line)
        }
    }
}
