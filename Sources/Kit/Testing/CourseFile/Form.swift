/// A way of writing the labs that a course can take. Sources/Docs/grading-programs.md describes each.
package enum Form: Equatable, Sendable {
    case swift, python, go
    /// Go that was written for MIT's labs.
    case mitGo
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

    package static let builtIn: [Form] = [.swift, .python, .go, .mitGo]

    /// Its name in the course file.
    package var name: String {
        switch self {
        case .swift: "swift"
        case .python: "python"
        case .go: "go"
        case .mitGo: "mit-go"
        case .custom(let form): form.name
        }
    }

    /// Its name in a sentence.
    package var title: String {
        switch self {
        case .swift: "Swift"
        case .python: "Python"
        case .go: "Go on Quorum's starter"
        case .mitGo: "Go for MIT's labs"
        case .custom(let form): form.name
        }
    }

    /// The folder of `Labs` that has its starter, if it is a program and the kit has one.
    package var starter: String? {
        switch self {
        case .python: "Python"
        case .go: "Go"
        default: nil
        }
    }

    /// Patterns for the names of a program's files. The first marks its folder.
    package var files: [String] {
        switch self {
        case .swift: []
        case .python: ["raft.py", "*.py"]
        case .go, .mitGo: ["raft.go", "*.go", "go.mod", "go.sum"]
        case .custom(let form): form.files
        }
    }
}
