import Foundation

/// The options of a `swift test` that select tests.
struct SwiftTestCommand {
    let filters: [String]
    let isParallel: Bool
    private let skips: [String]

    /// Nil if the command line is another program's.
    init?(_ command: [String]) {
        guard command.first?.hasSuffix("swift-test") == true else { return nil }
        let words: [String] = command.flatMap { word -> [String] in
            word.hasPrefix("--") ? word.split(separator: "=", maxSplits: 1).map(String.init) : [word]
        }
        func values(of options: String...) -> [String] {
            zip(words, words.dropFirst()).filter { options.contains($0.0) }.map(\.1)
        }
        filters = values(of: "--filter", "--specifier", "-s")
        skips = values(of: "--skip")
        isParallel = command.last(where: ["--parallel", "--no-parallel"].contains) == "--parallel"
    }

    func selects(_ test: String) -> Bool {
        (filters.isEmpty || filters.contains { Self.matches($0, test) }) && !skips.contains { Self.matches($0, test) }
    }

    static func matches(_ pattern: String, _ test: String) -> Bool {
        test.range(of: pattern, options: .regularExpression) != nil
    }
}
