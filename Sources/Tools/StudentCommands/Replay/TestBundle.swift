import BuildLayout
import CourseFile
import Foundation
import GradePolicy

/// The graders that the student's commands run.
enum TestBundle {
    /// Builds the graders, if anything has changed, with the solution and the labs that the environment names.
    /// - Parameter name: the test or lab that is wanted of them, as the user typed it; nil for all.
    /// - Returns: the path of a copy of the bundle, which no other command replaces.
    /// - Throws: `CommandError` with status 2 if there is no such test, or 3 if they don't build.
    static func build(for name: String?, with variables: [String: String] = [:], _ note: ProgressNote) throws -> String
    {
        if let name { try check(name) }
        if TestedProgram.command != nil, let built = LaunchVariable.programTests.value { return built }
        let built: SwiftBuild = try build("the graders", environment: environment(for: name, with: variables), note)
        return try built.copyGradersForThisProcess()
    }

    /// The variables that such a build adds to the user's.
    static func environment(for name: String?, with variables: [String: String] = [:]) -> [String: String] {
        // Few enough labs accept a program to build them all.
        guard TestedProgram.command == nil else { return ["LAB_ONLY": ""] }
        var environment = request(for: name).merging(variables) { $1 }
        // A launcher from elsewhere does not show what `swift test` has built, so build only the requested lab.
        if !isLaunchedFromBuild, only.isEmpty, let lab = name.flatMap(LabName.lab) { environment["LAB_ONLY"] = lab }
        // After an edit, swiftbuild would link a program for every part of every lab.
        if BuildLayout(continuing: scratch).system == .swiftbuild, only.isEmpty, environment["LAB_ONLY"] == nil,
            let meant = name.map(labs(of:)), meant.count == 1
        {
            environment["LAB_ONLY"] = meant[0]
        }
        return environment
    }

    /// Builds optimised graders for some tests, if that saves time. A separate scratch path preserves the build of
    /// `swift test`.
    /// - Parameter seconds: the processor time that their runs would take in the ordinary build.
    /// - Returns: nil if the ordinary build should make the runs.
    static func buildFast(_ tests: [String], forRunsOf seconds: Double, _ progress: ProgressNote) throws -> FastGraders?
    {
        // Most of a program's time is its own, and there may be no toolchain.
        guard TestedProgram.command == nil, !isRelease, FastBuild.pays(forRunsOf: seconds) else { return nil }
        let labs = Set(tests.map { LabName.lab(of: TestName($0).coursePart) })
        let build = SwiftBuild(
            subject: "the fast graders", package: Kit.root, scratch: "\(scratch)/fast", isRelease: true,
            environment: labs.contains(nil)
                ? [:] : ["LAB_ONLY": labs.compactMap(\.self).sorted().joined(separator: ",")]
        )
        progress.end()
        note("note: this job is long, so it uses an optimised build. The ordinary build confirms each failure.")
        let outcome = try build.run(progress)
        guard outcome.isBuilt else {
            note("note: the optimised build failed, so the ordinary one is used: \(outcome.errors.first ?? "")")
            return nil
        }
        return FastGraders(bundle: try build.copyGradersForThisProcess())
    }

    /// The `LAB_ONLY` setting for a lab or test that the default build omits; empty if the user's setting covers it.
    private static func request(for name: String?) -> [String: String] {
        let parts = name.map(parts(of:)) ?? (only.isEmpty ? Course.current.labs ?? [] : [])
        let isBuilt = parts.contains { part in only.split(separator: ",").contains { part.hasPrefix($0) } }
        let requested = parts.filter(LabName.isOnRequest)
        let isMeant = requested == parts || !requested.allSatisfy(Course.current.leavesUnrequested)
        guard !requested.isEmpty, isMeant, !isBuilt else { return [:] }
        let meant = name == nil ? parts : requested
        return ["LAB_ONLY": Set(meant.compactMap(LabName.lab)).sorted().joined(separator: ",")]
    }

    /// The labs that a lab's, part's or test's name can mean, such as `Lab2`; empty if that is not known. Where several
    /// labs have a test of that name, `LAB_ONLY` or else the course's track decides.
    static func labs(of name: String) -> [String] {
        let all = Set(parts(of: name).compactMap(LabName.lab)).sorted()
        let asked = all.filter { lab in only.split(separator: ",").contains { lab.hasPrefix($0) || $0.hasPrefix(lab) } }
        let taught = all.filter { LabName.isOnTrack($0) == Course.current.hasTrack }
        return [asked, taught].first { !$0.isEmpty } ?? all
    }

    /// The variables that build only these labs, if there are any.
    static func limit(to labs: [String]) -> [String: String] {
        labs.isEmpty ? request(for: nil) : ["LAB_ONLY": labs.joined(separator: ",")]
    }

    /// The lab or part that a name begins with, or else its target, or else the parts that have a test of that name.
    private static func parts(of name: String) -> [String] {
        let test = TestName(name)
        if name.hasPrefix("Own"), let lab = LabName.lab(of: name.dropFirst(3)) { return [lab] }
        guard LabName.lab(of: test.coursePart) == nil, !name.contains(".") else { return [test.coursePart] }
        return TestCatalogue(kit: Kit.root).tests().filter { $0.method == test.method }.map(\.part)
    }

    /// Rejects a name that cannot be a test, before a build that takes minutes.
    static func check(_ name: String) throws {
        if TestedProgram.command != nil, case let labs = parts(of: name).compactMap(LabName.lab), let lab = labs.first,
            !labs.contains(where: TestedProgram.labs.contains)
        {
            throw CommandError(
                "a program can solve only \(TestedProgram.labsInWords), and not \(lab). Try Lab2A.", status: 2)
        }
        if LabName(name) != nil {
            try Kit.check(lab: name)
        } else if let method = name.split(separator: "/").last, method.hasPrefix("test"),
            !Kit.swiftSources(in: Kit.path("Tests")).contains(where: { $0.localizedCaseInsensitiveContains(method) })
        {
            throw noTest(name)
        }
    }

    /// Rejects a solution that is not here, before any build.
    static func check(solution: String) throws {
        if solution.hasSuffix(".xctest") { return }
        if solution == "reference", try !CourseLab.hasReference() {
            throw CommandError(
                "there is no reference here: student releases omit it. Name another solution with --with DIR.",
                status: 2)
        }
        guard solution == "reference" || FileManager.default.fileExists(atPath: solution) else {
            throw CommandError("there is no folder \(solution) here; write --with reference, or --with DIR.", status: 2)
        }
    }

    /// Builds a lab's graders with another solution in the student's scratch path, and keeps them until their sources
    /// change.
    /// - Parameters:
    ///   - solution: `reference`, the folder of a solution, or graders that are built already.
    ///   - labs: such as `Lab2`; empty if they are not known.
    /// - Throws: `CommandError` if there is no such solution, or with status 3 if it doesn't build.
    static func build(_ solution: String, for labs: [String], _ note: ProgressNote) throws -> String {
        if solution.hasSuffix(".xctest") { return solution }
        try check(solution: solution)
        var environment = limit(to: labs)
        var fingerprint: Fingerprint = try fingerprint(of: solution, for: labs)
        let files = FileManager.default
        fingerprint.add(Data("\(isRelease) \(environment["LAB_ONLY"] ?? only)".utf8))
        let name: String = ([String(solution.split(separator: "/").last ?? "")] + labs).joined(separator: "-")
        let kept = "\(scratch)/compared/\(name)"
        let bundle = "\(kept)/\(fingerprint).xctest"
        if files.fileExists(atPath: bundle) { return bundle }
        environment["LAB_SOLUTION"] = try variable(solution)
        environment[TestedProgram.variable] = ""
        if buildsOthersAside { environment[SwiftBuild.asideVariable] = "1" }
        let built = try build("the graders with \(solution)", environment: environment, note)
        try? files.removeItem(atPath: kept)
        try files.createDirectory(atPath: kept, withIntermediateDirectories: true)
        // The copy gets its name only when it is complete and has been checked.
        let copy: String = "\(bundle).new"
        try buildsOthersAside ? files.moveItem(atPath: built.graders, toPath: copy) : built.copyGraders(to: copy)
        try built.checkSolution(of: copy)
        try files.moveItem(atPath: copy, toPath: bundle)
        return bundle
    }

    /// A fingerprint of the sources of these labs' graders, with a solution.
    private static func fingerprint(of solution: String, for numbers: [String]) throws -> Fingerprint {
        let all: [CourseLab] = try CourseLab.all()
        let labs: [CourseLab] = all.filter { numbers.isEmpty || numbers.contains($0.number) }
        var fingerprint: Fingerprint = try CourseLab.fingerprint(of: labs)
        func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: path) }
        // The code in Labs replaces a lab that the solution lacks.
        let code: [String] = CourseLab.closure(of: labs, in: all).map { lab in
            let folder: String = solution == "reference" ? lab.reference : "\(solution)/\(lab.name)"
            return exists(folder) ? folder : Kit.path("Labs/\(lab.name)")
        }
        for folder in code.sorted() + [Kit.path("Tests/Hidden")] where exists(folder) {
            try fingerprint.add(folder: folder)
        }
        return fingerprint
    }

    /// Whether building another solution leaves the student's test program in place. That needs the program to be one
    /// file, which is named after the package.
    static var buildsOthersAside: Bool {
        #if os(Linux)
            BuildLayout(continuing: scratch).system == .native
        #else
            false
        #endif
    }

    /// The value of `LAB_SOLUTION` for a folder, which SwiftPM wants inside the package and relative to it.
    private static func variable(_ solution: String) throws -> String {
        if solution == "reference" { return solution }
        guard absolute(solution).hasPrefix(Kit.root + "/") else {
            throw CommandError("\(solution) is outside the kit: copy it into \(Kit.root) first.", status: 2)
        }
        return String(absolute(solution).dropFirst(Kit.root.count + 1))
    }

    private static let only: String = ProcessInfo.processInfo.environment["LAB_ONLY"] ?? ""
    private static let isRelease: Bool = LaunchVariable.configuration.value == "release"
    private static let isLaunchedFromBuild: Bool = LaunchVariable.scratch.value != nil
    private static let scratch: String = LaunchVariable.scratch.value ?? "\(Kit.root)/.build"

    private static func build(_ subject: String, environment: [String: String], _ note: ProgressNote) throws
        -> SwiftBuild
    {
        let build = SwiftBuild(
            subject: subject, package: Kit.root, scratch: scratch, isRelease: isRelease, environment: environment)
        let start: Date = Date()
        defer { LateSaves(layout: BuildLayout(continuing: scratch), isRelease: isRelease, start: start).check() }
        let outcome = try build.run(note)
        guard outcome.isBuilt else {
            throw CommandError("the code does not compile:\n\(outcome.diagnostics.joined(separator: "\n"))", status: 3)
        }
        return build
    }

    /// Expands part of a test's name to `Target.Class/method`.
    /// - Throws: `CommandError` if there is none, or several.
    static func find(_ name: String, in bundle: String) throws -> String {
        // A fully qualified name may refer to a test outside the labs.
        if name.contains("/"), (try? Grader(bundle: bundle, lab: name).listedTests())?.contains(name) == true {
            return name
        }
        let tests = try Grader(bundle: bundle).listedTests()
        if tests.contains(name) { return name }
        let exact = tests.filter { $0.hasSuffix("/" + name) }
        var found = exact.isEmpty ? tests.filter { $0.localizedCaseInsensitiveContains(name) } : exact
        // The 6.5840 track shares test names with the standard labs, so prefer the track that the course uses.
        let preferred = found.filter { LabName.isOnTrack($0) == Course.current.hasTrack }
        if !preferred.isEmpty { found = preferred }
        // Every program has a Raft, but not every one has a store.
        let ofRaft: [String] = exact.filter { $0.hasPrefix("Lab2") && found.contains($0) }
        if TestedProgram.command != nil, !ofRaft.isEmpty { found = ofRaft }
        guard !found.isEmpty else { throw noTest(name, among: tests) }
        guard found.count == 1 else {
            let names = found.prefix(8).joined(separator: ", ")
            throw CommandError("\(name) may be one of \(names). Name one test, such as testReElection.", status: 2)
        }
        return found[0]
    }

    /// Blames `LAB_ONLY` only if the test exists and is not among those that were built.
    private static func noTest(_ name: String, among built: [String] = []) -> CommandError {
        let method = String(TestName(name).method)
        let declared = TestCatalogue(kit: Kit.root).tests()
        let unbuilt = declared.first { test in
            [method, "test" + method].contains(test.method)
                && (!name.contains(".") || TestName(name).coursePart == test.part)
                && !built.contains { TestName($0).coursePart == test.part && TestName($0).method == test.method }
        }
        if let unbuilt, !only.isEmpty {
            return CommandError(
                "there is no test \(name) with LAB_ONLY=\(only). Set that variable to \(unbuilt.part).", status: 2)
        }
        let suggestion = declared.map(\.method).filter { $0 != name }.suggestion(for: method)
        let remedy = suggestion.isEmpty ? " Name one test, such as testReElection." : suggestion
        return CommandError("there is no test \(name).\(remedy)", status: 2)
    }
}
