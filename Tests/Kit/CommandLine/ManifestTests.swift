import BuildLayout
import CourseFile
import Foundation
import GradePolicy
import XCTest

/// Package.swift builds what the maintainers' page says, and agrees with the kit on the rules that both implement.
/// Each query starts SwiftPM, so `make test` leaves this class to the check `manifest`, which CI runs.
final class ManifestTests: ProcessTestCase {
    private struct Manifest: Decodable {
        struct Target: Decodable {
            struct Setting: Decodable {
                struct Condition: Decodable { let config: String? }
                struct Kind: Decodable { let unsafeFlags: [String: [String]]? }

                let condition: Condition?
                let kind: Kind
            }

            let name: String
            let dependencies: [[String: [String?]]]
            let settings: [Setting]

            /// The first flags that apply only to this configuration.
            func flags(in configuration: String) -> [String]? {
                settings.first { $0.condition?.config == configuration }?.kind.unsafeFlags?["_0"]
            }
        }

        let targets: [Target]
        var names: Set<String> { Set(targets.map(\.name)) }
    }

    override func setUpWithError() throws {
        try super.setUpWithError()
        try copyKit()
        try expect(["sh", "-c", "rm -rf kit/Tests/Hidden/*/"], 0)
    }

    /// - Parameter settings: such as `LAB_ONLY=Lab2`.
    private func manifest(_ settings: [String] = []) throws -> Manifest {
        let output = try expect(
            settings + ["swift", "package", "--package-path", "kit", "--manifest-cache", "none", "dump-package"], 0)
        return try JSONDecoder().decode(Manifest.self, from: Data(output.drop { $0 != "{" }.utf8))
    }

    /// The code spans in each cell of each row of the page's table.
    private func table() throws -> [[[String]]] {
        let page = try read("\(repository)/Sources/Kit/MAINTAINING.md")
        let section = try XCTUnwrap(page.components(separatedBy: "\n## ").first { $0.hasPrefix("What each variable") })
        return section.split(separator: "\n").filter { $0.hasPrefix("| ") }.dropFirst().map { row in
            row.split(separator: "|").map { $0.matches(of: /`(.+?)`/).map { String($0.1) } }
        }
    }

    func testEachBuildVariableSelectsDocumentedTargets() throws {
        for row in try table() {
            let names = try manifest(row[0]).names
            XCTAssertFalse(row[2].isEmpty || row[3].isEmpty, "\(row[0]) has no examples")
            XCTAssertEqual(row[2].filter { !names.contains($0) }, [], "\(row[0]) does not build these")
            XCTAssertEqual(row[3].filter(names.contains), [], "\(row[0]) builds these")
        }
    }

    func testEveryBuildVariableIsDocumented() throws {
        let read = try contents(of: "kit/Package.swift").matches(of: /variable\("(\w+)"\)/).map { String($0.1) }
        let listed = try table().flatMap { $0[0] }.map { String($0.prefix { $0 != "=" }) }
        XCTAssertEqual(Set(read), Set(listed))
    }

    func testManifestAndCatalogueAgreeOnDefaultTestTargets() throws {
        let hidden = [
            "MIT6824Exam", "MIT24Exam", "MITExtras", "MIT2AExam", "MIT1Exam", "Lab2AExam", "Lab2026Exam", "Lab9AExam",
            "Lab90Exam", "Lab6AExam",
        ]
        for name in hidden { try write("import LabHarness\n", to: "kit/Tests/Hidden/\(name)/Tests.swift") }
        let graders = TestCatalogue(kit: "\(folder)/kit").parts.map { $0 + "Tests" }
        let expected = (hidden + graders).filter { !LabName.isOnRequest($0) } + ["HiddenTests"]
        func built(_ variables: [String: String]) throws -> Set<String> {
            try manifest(variables.map { "\($0)=\($1)" }).names.filter { $0.hasSuffix("Tests") || hidden.contains($0) }
        }
        XCTAssertEqual(try built(LaterLabs.request), Set(expected))
        XCTAssertEqual(try built([:]), Set(expected.filter { !LaterLabs.contain($0) }))
    }

    func testAReleaseBuildsAllOfItsLabs() throws {
        try write("", to: "kit/.release")
        XCTAssert(try manifest().names.isSuperset(of: ["MIT2ATests", "Lab6ATests", "Lab9ATests"]))
    }

    func testElectiveLabIsNotBuiltByDefault() throws {
        try write(#"{ "uses": [], "isElective": true }"#, to: "kit/Sources/Lab5PaxosKV/lab.json")
        try write(#"{ "uses": [] }"#, to: "kit/Sources/Lab9Transactions/lab.json")
        let names = try manifest(["QUORUM_LATER_LABS=1"]).names
        XCTAssertEqual(names.intersection(["Lab5ATests", "Lab9ATests"]), ["Lab9ATests"])
    }

    /// The check `optimised` plants mistakes to show why.
    func testAReleaseBuildDoesNotOptimiseTheSolutionOrTheTests() throws {
        func unoptimised(_ setting: String) throws -> Set<String> {
            let flags = try manifest([setting]).targets.map { ($0.name, $0.flags(in: "release")) }
            return Set(flags.filter { $0.1 == ["-Onone", "-DDEBUG"] }.map(\.0))
        }
        XCTAssertEqual(try unoptimised("LAB_ONLY=Lab2A"), ["AsyncMain", "Lab2Raft", "Lab2ATests"])
        XCTAssertEqual(try unoptimised("LAB_SERVE=Lab3KVRaft"), [])
    }

    func testHiddenTestBuildsOnlyImportedLabs() throws {
        let code = "@testable import Lab3KVRaft\n// Unlike Lab8Curp.\nfinal class Lab2AExam {}\n"
        try write(code, to: "kit/Tests/Hidden/Exam/Tests.swift")
        let names = try manifest(["LAB_ONLY=Lab2"]).names
        XCTAssertEqual(names.intersection(["Exam", "Lab3KVRaft", "Lab8Curp"]), ["Exam", "Lab3KVRaft"])
    }

    func testAProgramMeetsAHiddenTestOfNoPart() throws {
        for (name, lab) in [("Final", "Lab2Raft"), ("Shards", "Lab4ShardKV")] {
            try write("import \(lab)Solution\nfinal class \(name)Tests {}\n", to: "kit/Tests/Hidden/\(name)/T.swift")
        }
        XCTAssertEqual(try manifest(["LAB_PROGRAM=any"]).names.intersection(["Final", "Shards"]), ["Final"])
    }

    /// Visual Studio Code assigns a file to the first listed target whose folder contains the file.
    func testAnEditorFindsTheTargetOfEachHiddenTest() throws {
        let names = ["Exam", "Lab2AExam", "Quiz"]
        for name in names { try write("import LabHarness\n", to: "kit/Tests/Hidden/\(name)/Tests.swift") }
        let describe = ["swift", "package", "--package-path", "kit", "--manifest-cache", "none", "describe"]
        let output = try expect(["QUORUM_EDITOR=1"] + describe, 0)
        let paths = output.matches(of: /Path: (Tests\S+)/).map { "\($0.1)/" }
        for folder in names.map({ "Tests/Hidden/\($0)/" }) {
            XCTAssertEqual(paths.first(where: folder.hasPrefix), folder)
        }
    }

    /// No code imports that module, so no build would fail without it.
    func testUsersTestsLinkAsyncMain() throws {
        try write("import Testing\n", to: "kit/Tests/Lab2RaftTests/Tests.swift")
        try write("import LabHarness\n", to: "kit/Tests/Hidden/Exam/Tests.swift")
        let linking = try manifest().targets.filter { $0.dependencies.contains { $0["byName"]?.first == "AsyncMain" } }
        let wanted: Set<String> = ["OwnLab2RaftTests", "Exam", "HiddenTests", "Harness", "ProtocolTesting"]
        XCTAssertEqual(wanted.subtracting(linking.map(\.name)), [])
    }

    /// The graders need an explicit dependency on `SimulatedWorld`. They import it through a re-export, which SwiftPM
    /// ignores when it decides what to recompile.
    func testAnUpdateOfTheKitCompilesTheGradersAgain() throws {
        let grading = try XCTUnwrap(manifest().targets.first { $0.name == "Lab2RaftGrading" })
        XCTAssert(grading.dependencies.contains { $0["byName"]?.first == "SimulatedWorld" })
    }
}
