import Foundation
import XCTest

@testable import Grading

/// The self-test, with a script in place of the graders. The script detects the sandbox by its resource limits.
final class SelfTestTests: FolderTestCase {
    private func report(_ kind: String) -> String {
        #"echo '{"test":"T","seed":1,"passed":false,"digest":"","failure":{"kind":"\#(kind)","message":""}}' >&4"#
    }

    /// - Returns: the problem; nil if there is none.
    private func check(inside: String, outside: String = "", seconds: Int = 300) throws -> String? {
        try put("graders", "#!/bin/sh\nif [ $(ulimit -n) = 64 ]; then \(inside); exit; fi\n\(outside)\n")
        try shell("chmod +x graders")
        let sandbox = Sandbox(try RuntimeRoot("\(folder)/root", for: "/bin/true"), .none, isRoot: false, layers: [])
        let test = SelfTest(
            sandbox: sandbox, program: RunProgram(bundle: "\(folder)/graders"), test: "T", patience: .seconds(seconds))
        do { try test.checkRun() } catch let problem as Problem { return problem.description }
        return nil
    }

    func testFailureUnrelatedToSandboxPassesSelfTest() throws {
        XCTAssertNil(try check(inside: report("noLeader")))
        XCTAssertNil(try check(inside: report("crashed"), outside: report("crashed")))
    }

    func testABrokenSandboxStopsGrading() throws {
        let problems = [
            try check(inside: "echo no threads >&2; exit 7"), try check(inside: "exec sleep 60", seconds: 2),
            try check(inside: report("crashed"), outside: report("noLeader")),
        ]
        let expected = [["status 7", "no threads"], ["no result within 2 seconds"], ["crashed only inside"]]
        for (problem, texts) in zip(problems, expected) {
            XCTAssert(texts.allSatisfy { problem?.contains($0) == true }, problem ?? "no problem")
        }
    }

    func testProcessLimitAllowsForExistingUserThreads() throws {
        let release = DispatchSemaphore(value: 0)
        for _ in 0..<200 { Thread.detachNewThread { release.wait() } }
        defer { for _ in 0..<200 { release.signal() } }
        let sandbox = Sandbox(try RuntimeRoot("\(folder)/root", for: "/bin/true"), .none, isRoot: false, layers: [])
        let words = sandbox.words(running: RunProgram(bundle: "/bin/true"), lane: 0, arguments: [])
        let limit = words.compactMap { $0.wholeMatch(of: /--nproc=([0-9]+)/).flatMap { Int($0.1) } }
        XCTAssertGreaterThan(try XCTUnwrap(limit.first), 200 + 128)
    }
}
