import CourseFile
import Foundation
import XCTest

@testable import Grading

/// A program and its build on a machine without namespaces. They keep this process's user, who owns all files here.
final class LandlockTests: FolderTestCase {
    private let secrets = ["exam.seeds", "tools/share/hidden/Exam.swift", "tools/share/results.json"]
    private let system = ["/bin", "/etc", "/lib", "/lib64", "/usr"]

    override func setUpWithError() throws {
        try super.setUpWithError()
        for file in secrets { try put(file, "secret\n") }
        for file in ["tools/share/library", "tools/bin/compiler", "own/source"] { try put(file, "public\n") }
        try shell("ln -s ../exam.seeds tools/link")
    }

    /// Each version that this kernel can imitate and that is confined in another way, and the kernel's own.
    private func versions() throws -> [Int32] {
        try XCTSkipIf(Landlock.version == 0, "this machine has no Landlock")
        return [1, 2, 3].filter { $0 < Landlock.version } + [Landlock.version]
    }

    private func confinement(version: Int32, isBuild: Bool) throws -> Confinement {
        var confinement = Confinement(root: "", folder: "\(folder)/own", user: 0, path: "/usr/bin:/bin")
        confinement.landlockVersion = version
        confinement.readable = Landlock.paths(
            covering: system + ["\(folder)/tools"],
            without: ["\(folder)/tools/share/hidden", "\(folder)/tools/share/results.json"])
        // The graders get it in this way.
        confinement = try XCTUnwrap(Confinement(confinement.environment))
        confinement.isBuild = isBuild
        return confinement
    }

    /// The commands that succeed, in one shell.
    private func working(_ commands: [String], in confinement: Confinement?) throws -> [String] {
        let script = commands.map { "if { \($0); } 2>&-; then echo \($0.shellQuoted); fi" }.joined(separator: "\n")
        let ran = try Tool.run(
            ["/bin/sh", "-c", script], environment: Sandbox.environment, in: "\(folder)/own", confinement: confinement)
        XCTAssertEqual(ran.ending, .status(0), ran.output)
        return ran.output.split(separator: "\n").map(String.init).filter(commands.contains)
    }

    func testNeitherBuildNorRunReachesSecrets() throws {
        let allowed = ["own/source", "tools/share/library", "tools/bin/compiler"].map { "read -r line <../\($0)" }
        let forbidden =
            (secrets + ["tools/link"]).flatMap { ["true <../\($0)", "true >>../\($0)"] }
            + ["environ", "cmdline", "mem"].map { "true </proc/\(getpid())/\($0)" }
            + ["true >../new", "true >>../tools/bin/compiler", "kill -0 \(getpid())"]
        XCTAssertEqual(try working(allowed + forbidden, in: nil), allowed + forbidden)
        for version in try versions() {
            for isBuild in [true, false] {
                let worked = try working(allowed + forbidden, in: confinement(version: version, isBuild: isBuild))
                XCTAssertEqual(worked, allowed, "version \(version), \(isBuild ? "build" : "run")")
            }
        }
    }

    func testBuildChangesOnlyItsOwnFolder() throws {
        let allowed = ["mkdir a", "cp source a/b", "echo new >a/b", "mv a/b c", "chmod +x c", "rm -r a c"]
        let forbidden = ["ln ../exam.seeds d", "mv ../exam.seeds d", "rm ../exam.seeds", "ls ../tools/share/hidden"]
        for version in try versions() {
            let worked = try working(allowed + forbidden, in: confinement(version: version, isBuild: true))
            XCTAssertEqual(worked, allowed, "version \(version)")
        }
    }

    func testBuildCannotUseWhatLandlockLeavesOpen() throws {
        try XCTSkipUnless(FileManager.default.fileExists(atPath: "/usr/bin/python3"), "python3 is not installed")
        let attempts = [
            "os.truncate('../exam.seeds', 0)", "os.open('../exam.seeds', os.O_TRUNC | 3)",
            "os.open('../tools/bin/compiler', os.O_TRUNC)", "_socket.socket(_socket.AF_UNIX)",
            "_socket.socketpair(_socket.AF_UNIX, _socket.SOCK_DGRAM)", "resource.prlimit(\(getpid()), 0)",
            "os.setsid(); assert os.getsid(0) == os.getpid()",
        ]
        let commands = (["_socket.socketpair()"] + attempts).map {
            "/usr/bin/python3 -IS -c \"import os, resource, _socket; \($0)\""
        }
        let oldest = try confinement(version: versions()[0], isBuild: true)
        XCTAssertEqual(try working(commands, in: oldest), [commands[0]])
        XCTAssertEqual(try working(commands, in: nil), commands)
    }

    func testSandboxWithoutNamespacesConfinesBuild() throws {
        try XCTSkipIf(Landlock.version == 0, "this machine has no Landlock")
        let sandbox = Sandbox(try RuntimeRoot("\(folder)/root", for: "/bin/true"), .none, isRoot: false, layers: [])
        let root = try ProgramRoot(in: sandbox.root, tools: [], secrets: [])
        let probe = try ConfinementProbe(bait: "\(folder)/bait")
        let words = sandbox.words(building: ["sh", "-c", probe.command], in: root, folder: folder + "/own", seconds: 9)
        let confined = try Tool.run(words, confinement: sandbox.confinement(ofBuildIn: root, folder: folder + "/own"))
        XCTAssertEqual(confined.ending, .status(0), confined.output)
        XCTAssertEqual(try Tool.run(words).ending, .status(1), "the probe notices a build that is not confined")
    }

    func testProgramIsRefusedWhereLandlockCannotConfineIt() throws {
        var rust = Form.Custom(name: "rust")
        rust.build = "cargo build"
        for (form, version, cause) in [(Form.python, 0, "neither namespaces nor"), (.custom(rust), 1, "Linux 5.19")] {
            XCTAssertThrowsError(try Landlock.require(for: form, version: Int32(version))) {
                XCTAssert("\($0)".contains(cause), "\($0)")
            }
        }
        try Landlock.require(for: .go, version: 1)
        try Landlock.require(for: .custom(rust), version: 2)
    }
}
