// swift-tools-version: 6.2
//
// Quorum: the MIT 6.824 labs in Swift. See README.md for the layout and HANDOUT.md for the labs.
//
// No lab is named here. A folder of Sources that holds a lab.json is a lab; the file names the earlier labs that it
// uses.
//   * Sources/<Lab>/Contract: what a solution conforms to, a part of LabKit
//   * Sources/<Lab>/Grading: clusters, rules and checks, the module <Lab>Grading
//   * Sources/<Lab>/Solution: the types of a solution that graders name, the module <Lab>Solution
//   * Sources/<Lab>/Reference: the reference solution
//   * Tests/<Lab>/<Part>: the graders of a part; Tests/Lab2Raft/2A is the target Lab2ATests
//   * Tests/<Lab>/Grading: tests of its rules and checks
//   * Tests/<Lab>/Reference: tests of the reference's insides
//
// Three things more are decided when the manifest loads:
//   * LAB_SOLUTION picks the directory whose code the graders import (README, "A solution is a directory").
//   * LAB_ONLY leaves out the graders of other labs, and the labs that only they need (README, the same chapter).
//   * Every folder in Tests/Hidden/ becomes a test target (HANDOUT, "Hidden tests").

import Foundation
import PackageDescription

let root = URL(fileURLWithPath: Context.packageDirectory)

func isDirectory(_ path: String) -> Bool {
    var isDirectory: ObjCBool = false
    return FileManager.default.fileExists(atPath: root.appendingPathComponent(path).path, isDirectory: &isDirectory)
        && isDirectory.boolValue
}

func contents(of directory: String) -> [String] {
    let names = try? FileManager.default.contentsOfDirectory(atPath: root.appendingPathComponent(directory).path)
    return (names ?? []).sorted()
}

func subdirectories(of directory: String) -> [String] {
    contents(of: directory).filter { isDirectory("\(directory)/\($0)") }
}

// MARK: - Labs

struct Lab {
    /// What its lab.json says.
    struct File: Decodable {
        /// The labs that it builds on, without those that these build on.
        let uses: [String]
        /// Whether clients use its servers, whose histories the checker judges. Who is at a lab that says no need not
        /// wait for its compilation.
        let hasClients: Bool?
    }

    /// The name of its folders, and of the module that a student writes.
    let name: String
    let uses: [String]
    let hasClients: Bool
    /// The parts that have graders, such as `2A`.
    let parts: [String]
}

let allLabs = subdirectories(of: "Sources").compactMap { name -> Lab? in
    let file = root.appendingPathComponent("Sources/\(name)/lab.json")
    guard let data = try? Data(contentsOf: file) else { return nil }
    guard let lab = try? JSONDecoder().decode(Lab.File.self, from: data) else {
        fatalError(#"\(file.path) is not of the form { "uses": ["Lab2Raft"] }."#)
    }
    let parts = subdirectories(of: "Tests/\(name)").filter { $0.first?.isNumber == true }
    return Lab(name: name, uses: lab.uses, hasClients: lab.hasClients ?? true, parts: parts)
}

/// A lab and those that it builds on, the first of all first.
func closure(of name: String) -> [String] {
    let uses = allLabs.first { $0.name == name }?.uses ?? []
    return (uses.flatMap(closure) + [name]).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
}

// MARK: - The solution under test

let solutionName = Context.environment["LAB_SOLUTION"] ?? ""
let isReference = solutionName == "reference"
/// Whether servers get processes of their own, which are other programs. Then the solution is what stands in for them.
let isIsolated = solutionName == "isolated"
let solutionDirectory = solutionName.isEmpty ? "Labs" : solutionName
/// The folder of a lab's own that holds the solution; nil if the solution has a directory of its own.
let ownFolder: String? = isReference ? "Reference" : isIsolated ? "StandIn" : nil
let solutionLabs =
    ownFolder.map { folder in allLabs.map(\.name).filter { isDirectory("Sources/\($0)/\(folder)") } }
    ?? subdirectories(of: solutionDirectory)

/// Where a lab's code is. Who hands in Lab 2 alone has no folder for Lab 3; then the skeleton stands in, so that all
/// builds.
func directory(of lab: String) -> String {
    if !solutionLabs.contains(lab) { return "Labs/\(lab)" }
    return ownFolder.map { "Sources/\(lab)/\($0)" } ?? "\(solutionDirectory)/\(lab)"
}

// MARK: - The graders that are asked for

let only = Context.environment["LAB_ONLY"] ?? ""
let isLimited = !only.isEmpty
/// Whether the kit and the insides of the reference are tested too. A student would wait for the compilation.
let isProject = isReference && !isLimited
/// The graders, and the last lab that each imports.
let graders = allLabs.flatMap { lab in
    lab.parts.map { (name: "Lab\($0)Tests", path: "Tests/\(lab.name)/\($0)", lab: lab.name) }
}
.filter { $0.name.hasPrefix(only) }
/// The labs that these need.
let labs = allLabs.map(\.name).filter { lab in graders.contains { closure(of: $0.lab).contains(lab) } }

/// What to tell somebody whose solution isn't there, or who asks for a lab that isn't.
let complaint: String? =
    if !allLabs.contains(where: { solutionLabs.contains($0.name) }) {
        "LAB_SOLUTION=\(solutionName) names no solution: there is no directory "
            + "\(solutionDirectory)/\(allLabs[0].name) in "
            + "this package. Unset it to grade Labs/, or name a directory here that holds one or more of "
            + allLabs.map(\.name).joined(separator: ", ") + "."
    } else if graders.isEmpty {
        "LAB_ONLY=\(only) names no lab: unset it for all labs, or write Lab2 and so on, or a part such as Lab2A."
    } else {
        nil
    }

// MARK: - Settings

/// Everywhere: nonisolated async functions stay on their caller's executor, so work stays on the node that caused it.
let everywhere: [SwiftSetting] = [.enableUpcomingFeature("NonisolatedNonsendingByDefault")]
/// Optimised in debug builds too. Whole-module optimisation inlines across files; it excludes batch mode, which debug
/// builds ask for.
let optimised = ["-O", "-wmo", "-num-threads", "1", "-disable-batch-mode"]
/// So is the kit, so that `swift test` is fast without a release build. It runs on one thread and holds no access while
/// code of others runs; the checks for that took a tenth.
let kit = everywhere + [.unsafeFlags(optimised + ["-enforce-exclusivity=unchecked"])]

// MARK: - Targets

func tests(_ name: String, path: String, imports: [String], settings: [SwiftSetting] = everywhere) -> Target {
    .testTarget(name: name, dependencies: imports.map { .byName(name: $0) }, path: path, swiftSettings: settings)
}

/// A target of the kit. What it needs of the labs lies with them, in a folder of that name.
func kitTarget(_ name: String, imports: [String] = [], and folder: String? = nil) -> Target {
    let folders = folder.map { folder in allLabs.map { "\($0.name)/\(folder)" }.filter { isDirectory("Sources/\($0)") }
    }
    return .target(
        name: name, dependencies: imports.map { .byName(name: $0) },
        path: folders == nil ? "Sources/Kit/\(name)" : "Sources",
        exclude: folders.map { everything(but: $0 + ["Kit/\(name)"]) } ?? pages(in: "Sources/Kit/\(name)"),
        sources: folders.map { $0 + ["Kit/\(name)"] },
        swiftSettings: kit)
}

/// What is written for people in a target's folder, its pictures, and the parts of web pages, which CPages embeds.
func pages(in folder: String) -> [String] {
    let files = FileManager.default.subpaths(atPath: root.appendingPathComponent(folder).path) ?? []
    return files.filter { file in
        ["Pictures", ".md", ".js", ".css", ".html"].contains { file.hasSuffix($0) }
    }.sorted()
}

/// What SwiftPM would warn of in Sources: all that is in none of these folders.
func everything(but folders: [String]) -> [String] {
    contents(of: "Sources").flatMap { name in
        folders.contains { $0.hasPrefix(name + "/") } ? contents(of: "Sources/\(name)").map { "\(name)/\($0)" } : [name]
    }
    .filter { !folders.contains($0) }
}

let hiddenFolders = subdirectories(of: "Tests/Hidden").filter { $0.hasPrefix(only) }
/// Hidden tests, and the command line, import the grading of all labs.
let needsAllLabs = !isLimited || !hiddenFolders.isEmpty
/// The labs whose solutions are graded.
let gradings = (needsAllLabs ? allLabs.map(\.name) : labs).filter { isDirectory("Sources/\($0)/Grading") }

func hasClients(_ lab: String) -> Bool { allLabs.contains { $0.name == lab && $0.hasClients } }

let kitTargets: [Target] =
    [
        .target(name: "CDeterministicHashing", path: "Sources/Kit/CDeterministicHashing"),
        .target(name: "CRunOrder", path: "Sources/Kit/CRunOrder"),
        .target(name: "CPages", path: "Sources/Kit/CPages"),
        .target(
            name: "CStaticVariables", path: "Sources/Kit/CStaticVariables", cSettings: [.unsafeFlags(["-O2"])]),
        kitTarget("Simulation", imports: ["CDeterministicHashing", "CStaticVariables"]),
        kitTarget("Experiments", imports: ["Simulation"]),
        kitTarget("Wire"),
        kitTarget("RunRecord", imports: ["CPages", "Wire"]),
        kitTarget("LabRPC", imports: ["Simulation"]),
        kitTarget("LabKit", imports: ["Wire"], and: "Contract"),
        kitTarget(
            "Harness",
            imports: [
                "CDeterministicHashing", "CRunOrder", "Experiments", "LabKit", "LabRPC", "RunRecord", "Simulation",
                "Wire",
            ]),
    ]
    + (gradings.contains(where: hasClients)
        ? [
            kitTarget("Linearizability", imports: ["CPages"]),
            kitTarget("KeyValueClients", imports: ["Harness", "LabKit", "Linearizability", "RunRecord", "Simulation"]),
        ] : [])
    + (needsAllLabs ? [kitTarget("LabHarness", imports: gradings.map { "\($0)Grading" })] : [])
    // It grades submissions, and is no part of what grades them: it waits for other programs, and nobody for it.
    + (isLimited && !isIsolated ? [] : [.target(name: "CSpawn", path: "Sources/Kit/CSpawn")])
    + (isLimited
        ? []
        : [
            .target(
                name: "Grading", dependencies: ["CSpawn"], path: "Sources/Kit/Grading",
                exclude: ["README.md", "Examples"],
                swiftSettings: everywhere + [.unsafeFlags(optimised)])
        ])

/// What any lab's grading may use of the kit, and what those may that have clients.
let gradingImports = ["Experiments", "Harness", "LabKit", "LabRPC", "RunRecord", "Simulation", "Wire"]
let clientImports = ["KeyValueClients", "Linearizability"]

/// The lab whose servers' program is built; none if it is empty. `LAB_GUEST=Lab2Raft` builds Lab2RaftGuest.
let guestLab = Context.environment["LAB_GUEST"] ?? ""
/// What servers need to have processes of their own: on their side, and on the graders'.
let isolationTargets: [Target] =
    (isProject || isIsolated || !guestLab.isEmpty
        ? [kitTarget("IsolationGuest", imports: ["LabKit", "Simulation"], and: "Isolation")] : [])
    + (isProject || isIsolated
        ? [
            kitTarget(
                "IsolationHost",
                imports: ["CSpawn", "Harness", "IsolationGuest", "LabKit", "LabRPC", "Simulation", "Wire"])
        ] : [])
    + (guestLab.isEmpty
        ? []
        : [
            .target(name: "CGuest", path: "Sources/Kit/CGuest"),
            .executableTarget(
                name: "\(guestLab)Guest",
                dependencies: ["CGuest", "IsolationGuest", "LabKit", .byName(name: "\(guestLab)Solution")],
                path: "Sources/\(guestLab)/Guest", swiftSettings: everywhere),
        ])

/// How solutions to a lab are graded.
let gradingTargets: [Target] = gradings.map { lab in
    let earlier = closure(of: lab).dropLast().filter(gradings.contains).map { "\($0)Grading" }
    return .target(
        name: "\(lab)Grading",
        dependencies: (gradingImports + (hasClients(lab) ? clientImports : []) + earlier).map { .byName(name: $0) },
        path: "Sources/\(lab)/Grading", swiftSettings: kit)
}

/// If there is something to complain of, one target whose path is the complaint: SwiftPM stops at a path that does not
/// exist and shows it. What a manifest prints it shows only the first time.
let solutionTargets: [Target] =
    complaint.map { [.target(name: allLabs[0].name, path: $0)] }
    ?? labs.map { name in
        // Without package access a lab sees what a student in a package of their own would see, and no more. It isn't
        // optimised, also where submissions are graded: it would take other steps, and a seed that failed there would
        // be another run for its student.
        .target(
            name: name,
            dependencies: ["LabKit"] + (isIsolated ? ["IsolationGuest", "IsolationHost"] : [])
                + closure(of: name).dropLast().map { .byName(name: $0) },
            path: directory(of: name),
            packageAccess: isIsolated,
            swiftSettings: everywhere)
    }

/// What graders import of a solution.
let namedTypes: [Target] =
    complaint != nil
    ? []
    : labs.map {
        .target(
            name: "\($0)Solution", dependencies: [.byName(name: $0)], path: "Sources/\($0)/Solution",
            swiftSettings: everywhere)
    }

/// What of the command line is not about all labs.
let commandsForOne = [
    "main.swift", "Usage.swift", "Arguments.swift", "Compare", "CourseLab.swift", "Experiments", "Fingerprint.swift",
    "Folder.swift", "Grader.swift", "Interruption.swift", "JSONFile.swift", "Memory.swift", "Replay", "Shell.swift",
    "Soak", "Watch",
]

/// The command line. Who limits the package to one lab gets what helps there.
let commandLine: Target =
    isLimited
    ? .executableTarget(
        name: "labs", dependencies: ["Experiments", "Harness", "RunRecord", "Simulation"],
        exclude: contents(of: "Sources/labs").filter { !commandsForOne.contains($0) },
        swiftSettings: everywhere)
    : .executableTarget(
        name: "labs",
        dependencies: ["Experiments", "Grading", "Harness", "LabHarness", "Linearizability", "RunRecord", "Simulation"]
            + (["LabRPC", "Wire"] + labs).map { .byName(name: $0) },
        swiftSettings: everywhere + [.define("ALL_LABS")])

/// Graders see members of no module that they don't import: a solution may add some to anybody's types.
let strictly = everywhere + [.enableUpcomingFeature("MemberImportVisibility")]

let graderTargets = graders.map {
    tests(
        $0.name, path: $0.path,
        imports: ["\($0.lab)Grading", "Harness", "LabKit"] + closure(of: $0.lab).map { "\($0)Solution" },
        settings: strictly)
}

/// Tests of the kit itself.
let kitTests =
    !isProject
    ? []
    : subdirectories(of: "Tests/Kit").map {
        tests("\($0)Tests", path: "Tests/Kit/\($0)", imports: (kitTargets + isolationTargets).map(\.name))
    }

/// Tests that no student needs: of a lab's rules and checks, and of what its reference promises beyond what the graders
/// see. The names don't begin with the lab's, for `--filter Lab2` is for graders.
let labTests =
    !isProject
    ? []
    : labs.flatMap { lab in
        ["Grading", "Reference"].filter { isDirectory("Tests/\(lab)/\($0)") }.map { kind in
            tests(
                "\(kind)\(lab.drop { !$0.isNumber }.drop { $0.isNumber })Tests", path: "Tests/\(lab)/\(kind)",
                imports: (kitTargets + gradingTargets).map(\.name) + closure(of: lab))
        }
    }

/// Hidden tests may import what the public graders do.
func hiddenTests(_ name: String, sources: [String]? = nil, exclude: [String] = []) -> Target {
    .testTarget(
        name: name,
        dependencies: (["LabHarness", "LabKit"] + labs + labs.map { "\($0)Solution" }).map { .byName(name: $0) },
        path: "Tests/Hidden",
        exclude: exclude,
        sources: sources,
        swiftSettings: strictly)
}

/// A target for each folder of hidden tests that is asked for, and one for those that are added while SwiftPM remembers
/// this manifest. All share one path and differ in their sources, so that a folder that was removed is no error either.
let hiddenTargets =
    hiddenFolders.map { hiddenTests($0, sources: [$0]) }
    + (isLimited ? [] : [hiddenTests("HiddenTests", exclude: hiddenFolders)])

let package = Package(
    name: "Quorum",
    platforms: [.macOS("26.0")],
    targets: kitTargets + isolationTargets + gradingTargets + solutionTargets + namedTypes + [commandLine] + kitTests
        + labTests
        + graderTargets
        + hiddenTargets
)
