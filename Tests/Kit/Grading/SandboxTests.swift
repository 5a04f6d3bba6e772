import Foundation
import XCTest

@testable import Grading

/// The sandbox of a user who is not root, with `cat` in place of the graders.
final class SandboxTests: XCTestCase {
    private let folder = "/tmp/quorum-\(UUID().uuidString)"

    override func tearDown() { try? FileManager.default.removeItem(atPath: folder) }

    private func read(_ path: String) throws -> (ending: ChildProcess.Ending?, output: String) {
        let user = geteuid() == 0 ? ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"] : []
        let trial = ["unshare", "--user", "--map-root-user", "--pid", "--fork", "--mount-proc", "true"]
        try XCTSkipUnless(try Tool.run(user + trial).ending == .status(0), "users get no namespaces here")
        let sandbox = Sandbox(try RuntimeRoot(folder, for: "/bin/cat"), .namespacesAsUser, isRoot: false, layers: [])
        let words = sandbox.words(running: RunProgram(bundle: "/bin/cat"), lane: 0, arguments: [path])
        return try Tool.run(user + words, environment: Sandbox.environment)
    }

    func testSandboxedProcessHasNoCapabilities() throws {
        let status = try read("/proc/self/status").output
        XCTAssertTrue(status.contains("CapPrm:\t0000000000000000"), status)
    }

    func testSandboxHidesHostFiles() throws {
        for path in ["/etc/passwd", "/proc/1/root/etc/passwd"] {
            let ending = try read(path).ending
            XCTAssertEqual(ending, .status(1), path)
        }
    }
}
