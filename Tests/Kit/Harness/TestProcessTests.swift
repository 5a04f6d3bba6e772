import XCTest

@testable import Harness
@testable import HarnessCore

final class TestProcessTests: XCTestCase {
    private let xctest = "/Applications/Xcode.app/Contents/Developer/usr/bin/xctest"

    func testLinuxPassesFilterAsOnlyArgument() {
        let process = TestProcess(program: "/b/Tests.xctest", arguments: ["A.B/c,D.E"])
        XCTAssertEqual(process.filter, ["A.B/c", "D.E"])
        XCTAssertEqual(process.arguments(running: ["A.B/c", "A.B/d"]), ["A.B/c,A.B/d"])
    }

    func testMacOSPassesFilterAndBundleToXCTest() {
        let process = TestProcess(program: xctest, arguments: ["-XCTest", "A.B/c,D.E", "/b/Tests.xctest"])
        XCTAssertEqual(process.program, xctest)
        XCTAssertEqual(process.filter, ["A.B/c", "D.E"])
        XCTAssertEqual(process.arguments(running: ["A.B/c"]), ["-XCTest", "A.B/c", "/b/Tests.xctest"])
        XCTAssertEqual(TestProcess(program: xctest, arguments: ["/b/Tests.xctest"]).filter, [])
        XCTAssertEqual(TestProcess(program: xctest, arguments: ["-XCTest", "All", "/b/Tests.xctest/"]).filter, [])
    }

    func testNoChildProcessIsAvailableUnderXcode() {
        let process = TestProcess(program: xctest, arguments: ["-NSTreatUnknownArgumentsAsOpen", "NO"])
        XCTAssertNil(process.program)
        XCTAssertEqual(process.filter, [])
    }
}
