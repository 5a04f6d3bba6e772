import CourseFile
import Foundation
import GradePolicy

/// The files that students get, in a release or in an installed kit. A file that matches no pattern is left out,
/// whatever it is called.
struct AllowList {
    /// `*` matches within one name, and `**` across folders.
    private let patterns: [(text: String, flags: Int32)]
    /// The entries of `release-also`.
    let extraFiles: [String]

    /// The README that a release generates, unless the instructor provides one.
    static let readme: String = "README.md"
    /// The file by which Package.swift recognises a release.
    static let releaseMarker: String = ".release"
    /// The README of `Labs`. It is not part of the skeleton, because each release rewrites its links for the included
    /// labs.
    static let pageOfLabs: String = "Labs/README.md"

    private static let always: [String] =
        [
            "Package.swift", "Makefile", "HANDOUT.md", "LICENSE", ".editorconfig", ".gitattributes", ".gitignore",
            ".swift-format", ".devcontainer/Dockerfile", ".devcontainer/devcontainer.json",
            ".sourcekit-lsp/config.json",
            ".github/workflows/labs.yml", "Tests/Hidden/NewFolders.swift", "Sources/Tools/Scripts/install.sh",
            "Sources/Tools/Scripts/build-aside.sh", "Sources/Tools/Scripts/grade-aside.sh",
            "Sources/Tools/Scripts/install-program-tests.sh",
            "Sources/Tools/Scripts/docs.sh", "Sources/Docs/*.svg", "Sources/Kit/Analysis/RunRecord/Pictures/*.png",
            "Sources/Kit/Analysis/RunRecord/README.md", "Sources/Kit/Testing/Experiments/README.md",
            "Sources/Kit/Interface/LabKit/*.docc/*.md", "Sources/Docs/README.md", pageOfLabs,
            "Sources/Docs/untested.md", "Sources/Kit/Servers/README.md",
            // A public image is built in a release.
            "Sources/Kit/Grading/Examples/Dockerfile", "Sources/Kit/Grading/Examples/is-public.sh",
            "Sources/Kit/Grading/Examples/prepare-image.sh",
        ]
        + docs.map { "Sources/Docs/\($0).md" }
    private static let docs: [String] = [
        "CHANGELOG", "building", "checkoffs", "comparing", "concepts", "debugging", "determinism", "files", "histories",
        "installing", "own-tests", "package", "playing", "puzzles", "scoring", "serving",
    ]
    /// The additional files of an installed kit, which instructors need for grading.
    private static let forGrading: [String] =
        [
            "Sources/Kit/Grading/README.md", "Sources/Kit/Grading/Examples/**",
            "Sources/Kit/Testing/Harness/*.docc/*.md",
        ]
        + [
            "api", "grading", "grading-programs", "grading-reference", "hidden-tests", "scenarios",
            "teaching",
        ].map {
            "Sources/Docs/\($0).md"
        }
    /// They ship together, because a lab's steps cite its requirements by number.
    private static let labPages: [String] = ["HANDOUT.md", "TESTS.md"]
    /// The folders of a lab that hold code for students.
    private static let labFolders: [String] = [
        "Bench", "Contract", "Grading", "Guest", "Isolation", "Play", "Program", "Rules", "Serve", "Solution",
        "StandIn",
    ]
    /// What goes with Raft's lab if a course takes a form.
    private static func files(for form: Form) -> [String] {
        let pages: [String] = ["programs", "protocol", "protocol-stores"].map { "Sources/Docs/\($0).md" }
        return form.guide.map { pages + $0.files } ?? []
    }

    private static let libraries: [String] =
        ["go", "c", "h", "sh"].map { "Sources/Lab2Raft/Libraries/**.\($0)" } + ["Sources/Docs/libraries.md"]

    /// - Parameters:
    ///   - manifest: the text of Package.swift, which names every module.
    ///   - folders: the folders of the kit's modules and those of Sources/Tools, as paths.
    ///   - extraFiles: files and folders that the course adds.
    ///   - isInstalled: whether the files are for `make install`.
    init(scope: ReleaseScope, manifest: String, folders: [String], extraFiles: [String], isInstalled: Bool = false) {
        let needsMITKit = scope.labs.contains { $0.isOnTrack && $0.hasCode }
        let modules = folders.filter { folder in
            let name = folder.split(separator: "/").last ?? ""
            if name == "MITKit" { return needsMITKit }
            // `labs checkoff` compiles it, and the manifest does not name it.
            if name == "Mutator" { return true }
            return ["\"\(name)\"", "\"\(folder)\""].contains(where: manifest.contains)
        }
        let code = modules.flatMap { module in
            ["**.swift", "*.c", "include/*.h", "**Page/*.js", "**Page/*.css", "**Page/*.html"].map { "\(module)/\($0)" }
        }
        let labs = scope.labs.map(\.name).flatMap { lab -> [String] in
            let others = ["lab.json", "live-bench.json", "*.png", "Serve/*.json"] + Self.labPages
            let sources = Self.labFolders.map { "\($0)/**.swift" } + others
            return sources.map { "Sources/\(lab)/\($0)" }
                + ["Labs/\(lab)/*.swift", "Labs/\(lab)/\(Self.readme)", "Tests/\(lab)/MIT/*.swift"]
        }
        let pages =
            scope.labs.flatMap(\.pages).flatMap { lab in Self.labPages.map { "Sources/\(lab)/\($0)" } }
            + (scope.labs.contains(where: \.isOnTrack) ? ["Sources/Docs/mit.md"] : [])
            + (needsMITKit ? ["Sources/Kit/Interface/MITKit/*.docc/*.md"] : [])
        let contracts: [String] = scope.contracts.map { "Sources/\($0)/Contract/**.swift" }
        let graders: [String] = scope.parts.map { "\(scope.graders(of: $0))/*.swift" }
        let grading: [String] =
            isInstalled ? Self.forGrading + scope.labs.map { "Sources/\($0.name)/SCENARIOS.md" } : []
        let forms: [String] =
            isInstalled ? Form.builtIn.flatMap(Self.files) + Self.libraries : scope.forms.flatMap(Self.files)
        let programs: [String] = scope.labs.contains { $0.name == "Lab2Raft" } ? forms : []
        patterns = [Self.always, code, labs, pages, contracts, graders, grading, programs].joined()
            .map { ($0, $0.contains("**") ? 0 : FNM_PATHNAME) }
        self.extraFiles = extraFiles.map { $0.trimmingCharacters(in: ["/"]) }
    }

    func allows(_ file: String) -> Bool {
        isExtra(file) && !Self.isSecret(file)
            || patterns.contains { fnmatch($0.text, file, $0.flags) == 0 } && !Self.isSolution(file)
    }

    /// - Throws: `CommandError` if an entry of `release-also` names nothing, or something that must not ship.
    func checkExtraFiles(among files: [String]) throws {
        for extra in extraFiles {
            let named = files.filter { $0 == extra || $0.hasPrefix(extra + "/") }
            guard !named.isEmpty else {
                throw CommandError(
                    "release-also names \(extra), which git does not track.\(files.suggestion(for: extra)) "
                        + "Commit it, or correct the course file.", status: 2)
            }
            guard let secret = named.first(where: Self.isSecret) else { continue }
            throw CommandError(
                "release-also would give \(secret) to the students. Name other files in the course file.", status: 2)
        }
    }

    /// Whether `release-also` names a file, or a folder above it.
    func isExtra(_ file: String) -> Bool { extraFiles.contains { file == $0 || file.hasPrefix($0 + "/") } }

    /// Whether a file is one that students work on.
    static func isSkeleton(_ file: String) -> Bool { file.hasPrefix("Labs/") && file != pageOfLabs }

    /// Whether a file is the README of a folder of `Labs`. A release rewrites its links, so it may differ from
    /// the kit's.
    static func isReadmeOfLab(_ file: String) -> Bool { fnmatch("Labs/*/\(readme)", file, FNM_PATHNAME) == 0 }

    /// Whether a file holds a solution, or a change to one.
    static func isSolution(_ file: String) -> Bool {
        if file.hasPrefix("Tests/Puzzles/") { return true }
        let names = file.split(separator: "/").dropLast()
        return ["Sources", "Tests"].contains(names.first)
            && names.dropFirst(2).first.map { folder in
                folder.hasPrefix("Reference")
                    || ["Alternatives", "Bugs", "BugsInOtherDesigns", "Steps"].contains(folder)
            } == true
    }

    /// Whether a file must not ship even if the course asks for it.
    private static func isSecret(_ file: String) -> Bool {
        isSolution(file) || file.hasPrefix("Tests/Hidden/") || file == Course.fileName || isOfPuzzle(file)
            || file == "Labs/puzzles.json"
    }

    /// Whether a file belongs to a puzzle. Such files ship only through `ReleasedPuzzles`.
    static func isOfPuzzle(_ file: String) -> Bool { file.hasPrefix(TestCatalogue.puzzleFolder + "/") }

    static func isHiddenTest(_ file: String) -> Bool { file.hasPrefix("Tests/Hidden/") && !always.contains(file) }
}
