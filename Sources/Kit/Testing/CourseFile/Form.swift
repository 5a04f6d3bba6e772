import KitSupport

/// A way of writing the labs that a course can take. Sources/Docs/grading-programs.md describes each. This type has
/// only a form's names and files; `GradedForm` has what grading does with it.
package enum Form: Equatable, Sendable {
    case swift, python, go
    /// Go that was written for MIT's labs, with the year of the tester if the course names one.
    case mitGo(year: Int? = nil)
    case custom(Custom)

    /// A form that the course file describes.
    package struct Custom: Equatable, Sendable {
        package static let settings: [String] = ["files", "build", "run", "tools"]

        package let name: String
        /// Patterns for the names of its files. The first is a plain name, which marks the program's folder.
        package var files: [String] = []
        package var build: String?
        package var run: String?
        /// The folders of its toolchain, if that is not below /usr.
        package var tools: [String] = []

        package init(name: String) { self.name = name }
    }

    /// What a release gives the students who write a program.
    package struct Guide: Sendable {
        /// The page on which they begin.
        package let page: String
        /// Patterns for the files that only this form needs.
        package let files: [String]
        fileprivate var build: String?
        fileprivate let options: String

        /// The command with which a student tests a part.
        package func command(testing part: String) -> String {
            [build, "labs test \(part) \(options)"].compactMap(\.self).joined(separator: " && ")
        }
    }

    private struct Row {
        let name: String
        let title: String
        var folder: String?
        var starter: String?
        var files: [String] = []
        var guide: Guide?
    }

    package static let builtIn: [Form] = [.swift, .python, .go, .mitGo()]
    /// The years whose testers have snapshots, and which the bridge knows.
    static let yearsOfMIT: ClosedRange<Int> = 2021...2026

    /// The last two are for `vendor`.
    private static let goFiles: [String] = ["raft.go", "*.go", "go.mod", "go.sum", "*.s", "modules.txt"]

    private var row: Row {
        switch self {
        case .swift: Row(name: "swift", title: "Swift")
        case .python:
            Row(
                name: "python", title: "Python", starter: "Python", files: ["raft.py", "*.py"],
                guide: Guide(
                    page: "Labs/Python/README.md", files: ["*.py", "ruff.toml", "*.md"].map { "Labs/Python/\($0)" },
                    options: "--program 'python3 raft.py'"))
        case .go:
            Row(
                name: "go", title: "Go on Quorum's starter", starter: "Go", files: Self.goFiles,
                guide: Guide(
                    page: "Labs/Go/README.md", files: ["*.go", "go.mod", "*.md"].map { "Labs/Go/\($0)" },
                    build: "go build -o raft .", options: "--program ./raft"))
        case .mitGo(let year):
            Row(
                name: "mit-go" + (year.map { "-\($0)" } ?? ""),
                title: "Go for MIT's labs" + (year.map { " of \($0)" } ?? ""), folder: "mit-go", files: Self.goFiles,
                guide: Guide(
                    page: "Sources/Docs/go.md",
                    files: ["**.go", "go.mod", "README.md"].map { "Sources/GoBridge/\($0)" } + ["Sources/Docs/go.md"],
                    options: "--go ."))
        case .custom(let own):
            Row(
                name: own.name, title: own.name, files: own.files,
                guide: Guide(
                    page: "Sources/Docs/protocol.md", files: [], build: own.build,
                    options: "--program \((own.run ?? "").shellQuoted)"))
        }
    }

    /// Its name in the course file.
    package var name: String { row.name }
    /// Its name in a sentence.
    package var title: String { row.title }
    /// The folder of `Labs` that has its starter, if it is a program and the kit has one.
    package var starter: String? { row.starter }
    /// The folder that holds a program's files in a submission, and in the archive of `labs pack`.
    package var folder: String { row.folder ?? starter ?? name }
    /// Patterns for the names of a program's files. The first marks its folder.
    package var files: [String] { row.files }
    /// Nil for Swift, which the whole release is about.
    package var guide: Guide? { row.guide }

    /// Whether a lab or a part, such as `Lab4B`, can be written in this form.
    package func canSolve(_ part: String) -> Bool {
        self == .swift || TestedProgram.labs(isMITsGo: isMITsGo).contains(where: part.hasPrefix)
    }

    /// The labs that a program in this form can solve, as in `Lab2, Lab3 and MIT3`.
    package var labsInWords: String {
        let labs: [String] = TestedProgram.labs(isMITsGo: isMITsGo).sorted()
        return labs.dropLast().joined(separator: ", ") + " and " + (labs.last ?? "")
    }

    package var isMITsGo: Bool { if case .mitGo = self { true } else { false } }

    /// Nil for a form of the kit's own.
    package var custom: Custom? { if case .custom(let own) = self { own } else { nil } }
}

extension [Form] {
    /// Tells the builder in Sources/GoBridge which of MIT's testers a course follows. Empty if it names no year.
    package var variablesOfMITEdition: [String: String] {
        for case .mitGo(let year?) in self { return [Form.editionVariable: "\(year)"] }
        return [:]
    }
}

extension Form {
    /// Sources/GoBridge/builder/edition.go describes its values.
    package static let editionVariable: String = "QUORUM_MIT_EDITION"
}
