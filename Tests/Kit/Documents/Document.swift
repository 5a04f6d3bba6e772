import Foundation

/// A text file of the repository, or one that a test made up.
struct Document {
    static let root = (0..<4).reduce(URL(fileURLWithPath: #filePath)) { url, _ in url.deletingLastPathComponent() }.path

    /// Every page and Swift file, except an instructor's hidden tests.
    static let all: [Document] = {
        let below = ["Labs", "Sources", "Tests"].flatMap { folder in
            (FileManager.default.subpaths(atPath: "\(root)/\(folder)") ?? []).map { "\(folder)/\($0)" }
        }
        return (["HANDOUT.md", "README.md", "Package.swift"] + below.sorted())
            .filter { ($0.hasSuffix(".md") || $0.hasSuffix(".swift")) && !$0.hasPrefix("Tests/Hidden/") }
            .compactMap { try? Document(reading: $0) }
    }()

    /// `all` without the samples in Tests/Project, and without these tests, which contain the patterns that they
    /// forbid.
    static let course: [Document] = all.filter { !$0.isIn("Tests/Project/", "Tests/Kit/Documents/") }

    /// The folders of Sources that are labs.
    static let labs: [String] = names(in: "Sources").filter { names(in: "Sources/\($0)").contains("lab.json") }

    /// Relative to the top folder.
    let path: String
    let text: String

    init(_ path: String, _ text: String) {
        self.path = path
        self.text = text
    }

    init(reading path: String) throws {
        self.init(path, try String(contentsOfFile: "\(Self.root)/\(path)", encoding: .utf8))
    }

    static func names(in folder: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: "\(root)/\(folder)")) ?? []).sorted()
    }

    var isSwift: Bool { path.hasSuffix(".swift") }
    var isGrader: Bool {
        isSwift && !Pattern(#"^Tests/(?:Lab|MIT)\w+/(?:[0-9]|MIT/)"#).matches(in: path).isEmpty
    }

    func isIn(_ prefixes: String...) -> Bool { prefixes.contains { path.hasPrefix($0) } }
}

/// A regular expression. Swift's own are too slow to search the whole repository in a debug build.
struct Pattern {
    private let expression: NSRegularExpression

    init(_ pattern: String) {
        expression = try! NSRegularExpression(pattern: pattern, options: .anchorsMatchLines)
    }

    /// Returns the text of each match, followed by its capture groups. An unmatched group is empty.
    func matches(in text: String) -> [[String]] {
        let units = Array(text.utf16)
        return expression.matches(in: text, range: NSRange(location: 0, length: units.count)).map { match in
            (0..<match.numberOfRanges).map { group -> String in
                let range = match.range(at: group)
                guard range.location != NSNotFound else { return "" }
                return String(decoding: units[range.location..<range.location + range.length], as: UTF16.self)
            }
        }
    }

    func removed(from text: String) -> String {
        let range = NSRange(location: 0, length: text.utf16.count)
        return expression.stringByReplacingMatches(in: text, range: range, withTemplate: " ")
    }
}
