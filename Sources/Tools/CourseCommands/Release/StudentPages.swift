import BuildLayout
import CourseFile
import Foundation
import GradePolicy

/// The files that a release generates or adapts for its students.
struct StudentPages {
    let source: ReleaseSource
    let release: ReleaseFolder
    /// The instructor's course.
    let course: Course

    private var scope: ReleaseScope { source.scope }

    /// The instructor's own README stays as it is, and the hand-out gets the generated sections instead.
    private var hasOwnReadme: Bool { source.files.contains(AllowList.readme) }

    /// A folder of `Labs` that stays as it was released may lack its README, or have one that the source lacks.
    private var pages: [String] {
        release.files.filter { $0.hasSuffix(".md") && (source.files.contains($0) || AllowList.isReadmeOfLab($0)) }
    }

    /// Writes everything that needs no build.
    /// - Parameters:
    ///   - parts: the lab parts that the students' course file lists.
    ///   - puzzles: the numbers of the puzzles that it lists.
    func write(teaching parts: [String], puzzles: [Int] = []) throws {
        let released = course.released(parts: parts, tests: scope.catalogue.tests(), puzzles: puzzles)
        let deadlines: String = released.deadlinesSection
        let additions: String = ProgramsSection(forms: source.forms, scope: scope).text + deadlines
        if !hasOwnReadme {
            try release.write(readme + deadlines + Self.section(on: puzzles), to: AllowList.readme)
        } else if !additions.isEmpty, source.files.contains("HANDOUT.md") {
            let handout: String = try String(contentsOfFile: "\(source.folder)/HANDOUT.md", encoding: .utf8)
            try release.write(handout + additions, to: "HANDOUT.md")
        }
        if course != Course() { try release.write(released.text(for: .student), to: Course.fileName) }
        try unlink(source.leftOut)
    }

    /// Removes the maintainers' `make` targets from the kit's pages. The instructor's own pages stay as they are.
    func removeMissingCommands() throws {
        guard let makefile = try? String(contentsOfFile: "\(release.path)/Makefile", encoding: .utf8) else { return }
        let targets: MakeTargets = MakeTargets(makefile: makefile)
        let own: [String] = course.extraFiles.map { $0.trimmingCharacters(in: ["/"]) + "/" }
        for file in pages where !own.contains(where: (file + "/").hasPrefix) {
            let text: String = try String(contentsOfFile: "\(release.path)/\(file)", encoding: .utf8)
            try release.write(targets.removingOthers(from: text), to: file)
        }
    }

    /// Generates the labs' tables for this course, from what the built graders report.
    func writeTables(from survey: [SurveyLine]) throws {
        let course = try Course(ofKit: release.path, override: nil)
        let declared = TestCatalogue(kit: release.path).tests()
        for rubric in survey.compactMap(\.rubric) {
            let file: String = pageOfTests(of: rubric.lab, in: release.path)
            guard source.files.contains(file) else { continue }
            let page = RequirementsPage(rubric: rubric, survey: survey, declared: declared, course: course)
            // Ignore the reported problems: a page without table markers is simply left unchanged.
            _ = try page.check("\(release.path)/\(file)", isWriting: true)
        }
    }

    /// Leaves only pages and starters if the course does not take Swift. The checks of a release need the whole kit, so
    /// this comes after them.
    func removeSwiftIfUnused() throws {
        guard !course.forms.contains(.swift) else { return }
        // Students may have worked in any folder that was released before.
        let starters: [String] = course.forms.compactMap(\.starter).map { "Labs/\($0)/" } + release.releasedLabs
        let names: [String] = ["LICENSE", ".gitignore", Course.fileName, AllowList.releaseMarker, AllowList.pageOfLabs]
        let removed: [String] = release.files.filter { file in
            let isPage: Bool = !file.hasPrefix("Labs/") && [".md", ".svg", ".png"].contains(where: file.hasSuffix)
            return !isPage && !names.contains(file) && !starters.contains(where: file.hasPrefix)
                && !source.allowList.isExtra(file)
        }
        for file in removed { try release.remove(file) }
        let setUp: String = hasOwnReadme ? "HANDOUT.md" : AllowList.readme
        try replace(in: "HANDOUT.md", from: "In these labs", to: "\n## Reading a", with: ProgramsSection.handout(setUp))
        try replace(in: "HANDOUT.md", from: "## Handing in", to: nil, with: ProgramsSection.handingIn)
        try replace(
            in: AllowList.pageOfLabs, from: "Your code goes", to: "\n| Page |", with: ProgramsSection.pageOfLabs(setUp))
        // The links were checked before, so any dead one led to Swift.
        for file in pages {
            try release.write(MarkdownPage("\(release.path)/\(file)", name: file).textWithoutDeadLinks(), to: file)
        }
    }

    /// A page that the instructor has rewritten stays as it is.
    /// - Parameter end: nil for the end of the section.
    private func replace(in file: String, from start: String, to end: String?, with new: String) throws {
        var text: String = try String(contentsOfFile: "\(release.path)/\(file)", encoding: .utf8)
        guard let first = text.firstRange(of: start)?.lowerBound else { return }
        let last: String.Index? = text[first...].firstRange(of: end ?? "\n## ")?.lowerBound
        guard last != nil || end == nil else { return }
        text.replaceSubrange(first..<(last ?? text.endIndex), with: new + "\n")
        try release.write(text, to: file)
    }

    /// A link to something that only the instructor has becomes plain text. Other dead links are mistakes, and stay.
    private func unlink(_ files: [String]) throws {
        let leftOut = Set(files + files.flatMap(ReleaseSource.folders(above:)))
        for file in pages {
            let text = try MarkdownPage("\(release.path)/\(file)", name: file).text { target in
                let relative = String(target.dropFirst(release.path.count + 1))
                return !FileManager.default.fileExists(atPath: target)
                    && !leftOut.isDisjoint(with: [relative, relative + "/"])
            }
            try release.write(text, to: file)
        }
    }

    /// Appends a digest to the manifest. SwiftPM caches the evaluated manifest until its text changes, so a student
    /// would otherwise not see a new lab after `git pull`.
    func stampManifest() throws {
        var fingerprint = Fingerprint()
        for file in source.files {
            fingerprint.add(Data(file.utf8))
            if file.hasSuffix("/lab.json") {
                fingerprint.add(try Data(contentsOf: URL(fileURLWithPath: "\(source.folder)/\(file)")))
            }
        }
        if !TestCatalogue(kit: release.path).puzzleFiles.isEmpty { fingerprint.add(Data(TestName.puzzlePart.utf8)) }
        let manifest = try String(contentsOfFile: "\(source.folder)/Package.swift", encoding: .utf8)
        try release.write(
            "\(manifest)\n// This line makes SwiftPM notice a new release: \(fingerprint)\n",
            to: "Package.swift")
        let skeleton: [String] = release.files.filter { AllowList.isSkeleton($0) && !$0.hasSuffix(".md") }.sorted()
        let blobs: [Substring] = try release.git.run(["hash-object", "--no-filters", "--"] + skeleton).split(
            separator: "\n")
        try release.write(
            "This is a release, so Package.swift builds all of its labs. These are the skeleton's files:\n"
                + zip(blobs, skeleton).map { "\($0) \($1)\n" }.joined(), to: AllowList.releaseMarker)
    }

    private static func section(on puzzles: [Int]) -> String {
        guard let first = puzzles.first else { return "" }
        return """

            ## Puzzles

            This course also sets [puzzles](Sources/Docs/puzzles.md). `swift run labs puzzles` lists them with
            their points and deadline, and `swift run labs puzzles \(first)` opens the first.

            """
    }

    private var readme: String {
        let rows = scope.labs.map { lab in
            let page = "Sources/\(lab.name)/HANDOUT.md"
            let text = (try? String(contentsOfFile: "\(source.folder)/\(page)", encoding: .utf8)) ?? ""
            let title = text.hasPrefix("# ") ? "[\(text.dropFirst(2).prefix { $0 != "\n" })](\(page))" : lab.name
            let parts = scope.parts.filter { scope.catalogue.folders[$0] == lab.name }
            let graded = parts.isEmpty ? "none; a later lab builds on it" : parts.joined(separator: ", ")
            let code = lab.codeFolders.map { "`Labs/\($0)`" }.joined(separator: ", ")
            return "| \(title) | \(code) | \(graded) |"
        }
        let name = (course.name ?? "Distributed systems labs").replacing(/[\\`*_\[\]<>#&]/) { "\\\($0.output)" }
        let setup: CommandSetup = CommandSetup(["LAB_ONLY": LabName.lab(of: scope.parts[0]) ?? ""])
        let programs: String = ProgramsSection(forms: source.forms, scope: scope).text
        guard course.forms.contains(.swift) else {
            return """
                # \(name)

                In these labs you build fault-tolerant distributed systems. The tests run your servers on a simulated
                network, so every failure can be replayed exactly.
                \(programs)
                When your instructor releases the next lab, commit your work and run `git pull --no-rebase`.

                """
        }
        let otherwise: String =
            programs.isEmpty ? "" : "\nSome labs can also be written [without Swift](#without-swift)."
        return """
            # \(name)

            In these labs you build fault-tolerant distributed systems in Swift. The tests run your servers on a
            simulated network, so every failure can be replayed exactly. You need Linux and Swift 6.3.1;
            [the hand-out](HANDOUT.md#set-up) explains how to set them up, including on Windows and macOS.\(otherwise)

            ## Start here

            Read [the hand-out](HANDOUT.md), then the page of your first lab. Run the first tests:

            ```sh
            \(SuggestedCommand(filter: scope.parts[0], in: setup).line)
            ```

            The first build takes a minute or two. Tests fail until you have written the code, and each failure says
            what to check.

            | Lab | Your code | Parts with tests |
            |---|---|---|
            \(rows.joined(separator: "\n"))

            ## Every day

            ```sh
            swift run labs help    # the tools that replay, explain and shrink a failed run
            swift run labs pack    # the archive that you hand in
            ```

            Edit only the files in `Labs`. When your instructor releases the next lab, commit your work and run
            `git pull --no-rebase`. The release does not touch the labs that you already have.
            \(programs)
            """
    }
}
