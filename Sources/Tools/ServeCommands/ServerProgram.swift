import Foundation

/// The program that runs one server of a lab, built in release mode from the solution that `LAB_SOLUTION` names.
enum ServerProgram {
    /// The build directory. All solutions share it, so that the kit is compiled once.
    static let scratch: String = "\(Kit.root)/.build/serve"
    private static let solution: String = ProcessInfo.processInfo.environment["LAB_SOLUTION"] ?? ""

    /// A path component that identifies the lab and the solution, such as `Lab3` or `Lab3-reference`.
    static func label(of lab: ServedLab) -> String {
        ([lab.name] + solution.split(separator: "/").filter { $0 != "." }.map(String.init)).joined(separator: "-")
    }

    /// Builds the program and smoke-tests it with `Trial`, unless both were already done for these sources.
    /// - Returns: its path.
    static func prepare(_ lab: ServedLab) throws -> String {
        let files = FileManager.default
        let program = "\(scratch)/programs/\(label(of: lab))"
        try files.createDirectory(atPath: "\(scratch)/programs", withIntermediateDirectories: true)
        // Several members of a cluster may start at once.
        let lock: FileLock? = try? FileLock(".lock", in: "\(scratch)/programs", permissions: 0o644)
        defer { withExtendedLifetime(lock) {} }
        while lock?.attempt() == EWOULDBLOCK { try pause(for: .milliseconds(100)) }
        let sources = Data(try fingerprint(of: lab).description.utf8)
        if files.contents(atPath: "\(program).sources") == sources, files.fileExists(atPath: program) { return program }
        let built = try build(lab)
        try Trial(of: lab, program: built).run()
        // A copy, because a running cluster restarts its servers from it while other solutions are built.
        try? files.removeItem(atPath: "\(program).new")
        try files.copyItem(atPath: built, toPath: "\(program).new")
        guard rename("\(program).new", program) == 0 else { throw CommandError("\(program) cannot be written.") }
        try sources.write(to: URL(fileURLWithPath: "\(program).sources"))
        return program
    }

    private static func build(_ lab: ServedLab) throws -> String {
        let product = "\(lab.lab.name)Server"
        let build = SwiftBuild(
            subject: "\(lab.name) in release mode", package: Kit.root, scratch: scratch, isRelease: true,
            options: ["--product", product],
            environment: ["LAB_SERVE": lab.lab.name, "LAB_TOOL": "", "LAB_ONLY": "", "LAB_GUEST": ""])
        let outcome = try build.run()
        guard outcome.isBuilt else {
            throw CommandError("\(lab.name) does not build:\n\(outcome.errors.joined(separator: "\n"))", status: 3)
        }
        return "\(build.products)/\(product)"
    }

    private static func fingerprint(of lab: ServedLab) throws -> Fingerprint {
        let references = try? CourseLab.references(for: [lab.lab.number])
        func folder(of lab: CourseLab) -> String {
            if solution == "reference" { return references?[lab.name] ?? lab.reference }
            return Kit.path("\(solution.isEmpty ? "Labs" : solution)/\(lab.name)")
        }
        guard FileManager.default.fileExists(atPath: folder(of: lab.lab)) else {
            throw CommandError(
                "there is no solution in \(folder(of: lab.lab)). Unset LAB_SOLUTION to serve Labs/, or name a "
                    + "directory of that shape inside the package.", status: 2)
        }
        let folders =
            ["Interface", "Servers"].map { Kit.path("Sources/Kit/\($0)") }
            + ["\(lab.lab.folder)/Serve", "\(lab.lab.folder)/Solution"]
            + lab.needed.flatMap { ["\($0.folder)/Contract", folder(of: $0)] }
        var fingerprint = Fingerprint()
        fingerprint.add(try Data(contentsOf: URL(fileURLWithPath: Kit.path("Package.swift"))))
        for folder in folders where FileManager.default.fileExists(atPath: folder) {
            try fingerprint.add(folder: folder)
        }
        return fingerprint
    }
}
