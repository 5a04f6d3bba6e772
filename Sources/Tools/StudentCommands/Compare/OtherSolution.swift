import BuildLayout
import Foundation
import GradePolicy

/// Builds graders with the solution that `labs compare` compares the user's with.
enum OtherSolution {
    /// Rejects a solution that is not here, before any build.
    static func check(_ solution: String) throws {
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
        try check(solution)
        var environment = LabSelection.limit(to: labs)
        var fingerprint: Fingerprint = try fingerprint(of: solution, for: labs)
        let files = FileManager.default
        fingerprint.add(Data("\(GradersBuild.isRelease) \(environment["LAB_ONLY"] ?? LabSelection.only)".utf8))
        let name: String = ([String(solution.split(separator: "/").last ?? "")] + labs).joined(separator: "-")
        let kept = "\(GradersBuild.scratch)/compared/\(name)"
        let bundle = "\(kept)/\(fingerprint).xctest"
        if files.fileExists(atPath: bundle) { return bundle }
        environment["LAB_SOLUTION"] = try variable(solution)
        environment[TestedProgram.variable] = ""
        if isBuiltAside { environment[SwiftBuild.asideVariable] = "1" }
        let built = try GradersBuild.run("the graders with \(solution)", environment: environment, note)
        try? files.removeItem(atPath: kept)
        try files.createDirectory(atPath: kept, withIntermediateDirectories: true)
        // The copy gets its name only when it is complete and has been checked.
        let copy: String = "\(bundle).new"
        try isBuiltAside ? files.moveItem(atPath: built.graders, toPath: copy) : built.copyGraders(to: copy)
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
    static var isBuiltAside: Bool {
        #if os(Linux)
            BuildLayout(continuing: GradersBuild.scratch).system == .native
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
}
