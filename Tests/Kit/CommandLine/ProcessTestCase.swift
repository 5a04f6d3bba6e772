import Foundation
import XCTest

/// The top folder of this repository.
let repository = (0..<4).reduce(URL(fileURLWithPath: #filePath)) { url, _ in url.deletingLastPathComponent() }.path

func read(_ path: String) throws -> String { try String(contentsOfFile: path, encoding: .utf8) }

/// Runs the programs of the project's build, in a temporary folder.
class ProcessTestCase: XCTestCase {
    /// A command's arguments, its exit status, and a piece of its output.
    typealias Row = (arguments: [String], status: Int32, text: String)

    private static let program = URL(fileURLWithPath: "/proc/self/exe").resolvingSymlinksInPath().path
    /// `labs` refuses the reference where it expects the student's program, so such a program is copied.
    private static let acceptedProgram: String = {
        let shared = URL(fileURLWithPath: "\(repository)/.build/debug").resolvingSymlinksInPath()
        guard program.hasPrefix(shared.path + "/") else { return program }
        let copy = shared.deletingLastPathComponent().appendingPathComponent("copy-\(getpid())")
        try? FileManager.default.createDirectory(at: copy, withIntermediateDirectories: true)
        try? FileManager.default.linkItem(atPath: program, toPath: "\(copy.path)/QuorumPackageTests.xctest")
        return "\(copy.path)/QuorumPackageTests.xctest"
    }()

    /// The running test bundle, which also holds the graders with the reference solution.
    let graders = ProcessTestCase.acceptedProgram
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)").path
    var products: String { URL(fileURLWithPath: Self.program).deletingLastPathComponent().path }
    var labs: String { "\(products)/labs" }
    var tools: String { "\(products)/labs-all" }

    override func setUpWithError() throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        guard FileManager.default.isExecutableFile(atPath: tools) else {
            throw XCTSkip("needs the project's build: set LAB_SOLUTION=reference, and leave LAB_ONLY unset")
        }
    }

    override func tearDown() { try? FileManager.default.removeItem(atPath: folder) }

    // MARK: - Processes

    /// Starts a program without this process's `LAB_` variables. Its output goes into the file `output`.
    func start(_ words: [String], environment: [String: String] = [:]) throws -> Process {
        let inherited = ProcessInfo.processInfo.environment.filter {
            !$0.key.hasPrefix("LAB_") && !$0.key.hasPrefix("QUORUM_")
        }
        let own = ["LAB_COURSE": "none", "QUORUM_TOOLS": tools, "SWIFT_DETERMINISTIC_HASHING": "1"]
        try write("", to: "output")
        let output = try FileHandle(forWritingTo: URL(fileURLWithPath: "\(folder)/output"))
        let process = Process()
        process.executableURL = URL(fileURLWithPath: "/usr/bin/env")
        process.arguments = words
        process.currentDirectoryURL = URL(fileURLWithPath: folder)
        process.environment = inherited.merging(own) { $1 }.merging(environment) { $1 }
        process.standardInput = FileHandle.nullDevice
        process.standardOutput = output
        process.standardError = output
        try process.run()
        return process
    }

    /// Runs a program, and checks its status and a piece of its output. Line breaks count as spaces.
    @discardableResult
    func expect(
        _ words: [String], _ status: Int32, _ text: String = "", environment: [String: String] = [:],
        file: StaticString = #filePath, line: UInt = #line
    ) throws -> String {
        let process = try start(words, environment: environment)
        process.waitUntilExit()
        let output = try contents(of: "output")
        let context = "\(words.joined(separator: " ").prefix(300)) printed:\n\(output.suffix(3000))"
        XCTAssertEqual(process.terminationStatus, status, context, file: file, line: line)
        let flowing = output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        XCTAssert(text.isEmpty || flowing.contains(text), "'\(text)' is missing: \(context)", file: file, line: line)
        return output
    }

    /// Runs `labs COMMAND` with each row's arguments, in order.
    func expect(labs command: String, _ rows: [Row], file: StaticString = #filePath, line: UInt = #line) throws {
        for row in rows { try expect([labs, command] + row.arguments, row.status, row.text, file: file, line: line) }
    }

    /// The argument that makes the test bundle run the tests whose names have this prefix and suffix.
    func selection(_ prefix: String, endingIn suffix: String = "") throws -> String {
        let all = try expect([graders, "--list-tests"], 0).split(separator: "\n")
        let selected = all.filter { $0.hasPrefix(prefix) && $0.hasSuffix(suffix) }
        return try XCTUnwrap(selected.isEmpty ? nil : selected.joined(separator: ","), "no test \(prefix)*\(suffix)")
    }

    // MARK: - Files in the temporary folder

    func contents(of file: String) throws -> String {
        String(decoding: try Data(contentsOf: URL(fileURLWithPath: "\(folder)/\(file)")), as: UTF8.self)
    }

    func exists(_ file: String) -> Bool { FileManager.default.fileExists(atPath: "\(folder)/\(file)") }

    func write(_ text: String, to file: String) throws {
        let url = URL(fileURLWithPath: "\(folder)/\(file)")
        try FileManager.default.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try Data(text.utf8).write(to: url)
    }

    /// Replaces text in a file, and fails if the text is missing.
    func edit(_ file: String, replacing old: String, with new: String) throws {
        let text = try contents(of: file)
        XCTAssert(text.contains(old), "\(file) lacks '\(old)'")
        try write(text.replacingOccurrences(of: old, with: new), to: file)
    }

    func expect(file: String, contains text: String, source: StaticString = #filePath, line: UInt = #line) throws {
        XCTAssert(try contents(of: file).contains(text), "\(file) lacks '\(text)'", file: source, line: line)
    }

    /// Copies this repository into the folder `kit`.
    func copyKit() throws {
        try FileManager.default.createDirectory(atPath: "\(folder)/kit", withIntermediateDirectories: true)
        let parts = ["Package.swift", "HANDOUT.md", "Labs", "Sources", "Tests"].map { "\(repository)/\($0)" }
        try expect(["cp", "-R"] + parts + ["kit"], 0)
    }
}
