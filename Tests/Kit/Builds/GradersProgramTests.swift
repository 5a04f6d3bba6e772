import BuildLayout
import CommandCore
import Foundation
import XCTest

/// Tests running the graders in the macOS build layouts. A script stands in for `xcrun`.
final class GradersProgramTests: XCTestCase {
    private let root = NSTemporaryDirectory() + "/quorum-\(UUID().uuidString) x"
    private let tests = ["Lab2ATests.A/testA", "Lab2ATests.A/testB", "Lab2BTests.B/testC"]

    override func tearDown() { try? FileManager.default.removeItem(atPath: root) }

    private func program(_ system: BuildLayout.System, bundles: [String]) throws -> GradersProgram {
        let files = FileManager.default
        let layout = BuildLayout(system, scratch: root)
        for name in bundles {
            try files.createDirectory(
                atPath: "\(layout.products())/\(name).xctest/Contents", withIntermediateDirectories: true)
        }
        let xcrun = "#!/bin/sh\necho \"$1 $2 $3 ${4#\"\(root)\"}\"\n[ -d \"$4\" ] && [ $3 != Lab2ATests.A/testB ]\n"
        _ = files.createFile(
            atPath: "\(root)/xcrun", contents: Data(xcrun.utf8), attributes: [.posixPermissions: 0o755])
        let program = GradersProgram(package: root, layout: layout)
        try program.make { _ in (["warning: see /a/b"] + tests).joined(separator: "\n") }
        return program
    }

    private func assertRuns(_ words: String..., status: Int32 = 0, printing lines: [String]) throws {
        let ran = try Shell.run(words, environment: ["PATH": "\(root):/usr/bin:/bin"])
        XCTAssertEqual(ran.output.split(separator: "\n").map(String.init), lines)
        XCTAssertEqual(ran.status, status)
    }

    func testObjectsAreFoundWhereSwift64PutsThem() throws {
        let folder = "\(root)/out/Intermediates.noindex/Quorum.build/Debug/Lab2Raft-t.build/Objects-normal"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        XCTAssertEqual(BuildLayout(.swiftbuild, scratch: root).objects(of: "Lab2Raft"), folder)
    }

    func testNativeProductsAreFoundAfterSwiftbuildTakesTheLink() throws {
        let folder = "\(root)/arm64-apple-macosx/debug"
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        try FileManager.default.createSymbolicLink(atPath: "\(root)/debug", withDestinationPath: "out/Products/Debug")
        XCTAssertEqual(BuildLayout(.native, scratch: root).products(), folder)
    }

    func testScriptListsAndRunsTestsOfSingleBundle() throws {
        let path = try program(.native, bundles: ["QuorumPackageTests"]).path
        try assertRuns(path, "--list-tests", printing: tests)
        try assertRuns(path, tests[0], printing: ["xctest -XCTest \(tests[0]) /debug/QuorumPackageTests.xctest"])
    }

    func testScriptRunsEachTargetInItsOwnBundle() throws {
        let path = try program(.swiftbuild, bundles: ["Lab2ATests", "Lab2BTests"]).path
        try assertRuns(
            path, "\(tests[1]),\(tests[2])", status: 1,
            printing: [
                "xctest -XCTest \(tests[1]) /out/Products/Debug/Lab2ATests.xctest",
                "xctest -XCTest \(tests[2]) /out/Products/Debug/Lab2BTests.xctest",
            ])
    }

    func testCopiedScriptUsesCopiedBundles() throws {
        try program(.native, bundles: ["QuorumPackageTests"]).copy(to: "\(root)/copy")
        try assertRuns("\(root)/copy", tests[0], printing: ["xctest -XCTest \(tests[0]) /QuorumPackageTests.xctest"])
    }
}
