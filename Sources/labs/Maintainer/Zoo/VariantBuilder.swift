import Foundation

/// Builds one patched copy of the reference after the other.
struct VariantBuilder {
    static let home = Kit.path(".build/zoo")
    /// The patched reference, relative to the kit.
    private static let solution: String = ".build/zoo/solution"
    /// `debug`, or `release` for many seeds.
    let configuration: String
    /// Which of two places the latest bundle is in: one runs while the next is made.
    private var place = 0

    init(configuration: String) {
        self.configuration = configuration
    }

    /// - Returns: the bundle of the graders on the patched reference. It stays until the next but one is built.
    /// - Throws: `CommandError` that says why there is none.
    mutating func build(_ variant: Variant) throws -> String {
        try patch(variant, in: Kit.path(Self.solution))
        // Only the lab concerned is built: another Raft need not offer what the reference of a later lab asks of it.
        let build = SwiftBuild(
            subject: "\(variant.lab) with \(variant.name)", package: Kit.root, scratch: absolute(Self.home + "/build"),
            isRelease: configuration == "release",
            environment: ["LAB_SOLUTION": Self.solution, "LAB_ONLY": variant.lab])
        let outcome = try build.run()
        guard outcome.isBuilt else {
            throw CommandError("it does not compile: \(outcome.errors.first ?? "see swift build")")
        }
        place = 1 - place
        let bundle = "\(Self.home)/graders-\(place).xctest"
        try? FileManager.default.removeItem(atPath: bundle)
        try FileManager.default.copyItem(atPath: build.graders, toPath: bundle)
        return bundle
    }

    /// Makes the solution the patched reference.
    private func patch(_ variant: Variant, in solution: String) throws {
        let files = FileManager.default
        // Files that are the same as before keep their dates, so that only what the patches touch is built.
        try files.createDirectory(atPath: solution, withIntermediateDirectories: true)
        let (reference, fresh) = (solution + ".reference", solution + ".new")
        try CourseLab.copyReference(to: reference)
        try? files.removeItem(atPath: fresh)
        try files.copyItem(atPath: reference, toPath: fresh)
        // Inside a repository git would look for the files at its root, and skip a patch that finds none there.
        let ceiling = URL(fileURLWithPath: Self.home).path
        let applied = try Shell.run(
            ["git", "apply", "-p1", variant.patch.path], in: fresh, environment: ["GIT_CEILING_DIRECTORIES": ceiling])
        guard applied.status == 0 else {
            throw CommandError("the patch no longer applies: \(applied.output.prefix { $0 != "\n" })")
        }
        guard !files.contentsEqual(atPath: reference, andPath: fresh) else {
            throw CommandError("the patch changes nothing.")
        }
        try replaceChanged(in: solution, with: fresh)
    }

    /// Makes one folder like another, touching only the files that differ.
    private func replaceChanged(in old: String, with new: String) throws {
        let files = FileManager.default
        let (oldNames, newNames) = (
            try files.subpathsOfDirectory(atPath: old), try files.subpathsOfDirectory(atPath: new)
        )
        for name in oldNames where !newNames.contains(name) { try? files.removeItem(atPath: old + "/" + name) }
        for name in newNames.sorted() where !files.contentsEqual(atPath: old + "/" + name, andPath: new + "/" + name) {
            var isDirectory: ObjCBool = false
            _ = files.fileExists(atPath: new + "/" + name, isDirectory: &isDirectory)
            if isDirectory.boolValue {
                try files.createDirectory(atPath: old + "/" + name, withIntermediateDirectories: true)
            } else {
                try? files.removeItem(atPath: old + "/" + name)
                try files.copyItem(atPath: new + "/" + name, toPath: old + "/" + name)
            }
        }
    }
}
