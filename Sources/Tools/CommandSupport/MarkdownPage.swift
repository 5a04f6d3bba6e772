import Foundation

/// The links of a Markdown page.
package struct MarkdownPage {
    /// The target and the line number of each link.
    package let links: [(line: Int, target: String)]
    private let path: String
    private let name: String

    /// - Parameter name: the file's name in messages.
    package init(_ path: String, name: String) {
        self.path = path
        self.name = name
        links = Self.prose(of: path).filter { $0.text.contains("](") }.flatMap { number, text in
            // Text between backticks is code, not a link.
            text.replacing(/`[^`]*`/, with: "").matches(of: /\]\(([^)\s]+)\)/).map { (number, String($0.output.1)) }
        }
    }

    /// Links to missing files or sections. Links to other hosts are not followed.
    package var deadLinks: [String] {
        links.compactMap { line, target in flaw(of: target).map { "\(name):\(line) links to \(target), \($0)" } }
    }

    private func flaw(of target: String) -> String? {
        guard let file = file(of: target) else { return nil }
        guard FileManager.default.fileExists(atPath: file) else { return "which does not exist" }
        let parts = target.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, !Self.anchors(of: file).contains(String(parts[1])) else { return nil }
        return "but there is no such section"
    }

    /// The page's text, in which the links to some files have become plain text.
    /// - Parameter isGone: decides by a file's absolute path.
    package func text(unlinking isGone: (String) -> Bool) throws -> String {
        try text(withoutLinks: { file(of: $0).map(isGone) == true })
    }

    package func textWithoutDeadLinks() throws -> String { try text(withoutLinks: { flaw(of: $0) != nil }) }

    private func text(withoutLinks isRemoved: (_ target: String) -> Bool) throws -> String {
        var text = try String(contentsOfFile: path, encoding: .utf8)
        for (_, target) in links where isRemoved(target) {
            text.replace(/!?\[([^\[\]]*)\]\(([^)\s]+)\)/) { $0.output.2 == target ? $0.output.1 : $0.output.0 }
        }
        return text
    }

    /// Nil for a link to another host.
    private func file(of target: String) -> String? {
        if target.contains("://") || target.hasPrefix("mailto:") { return nil }
        let file = String(target.prefix { $0 != "#" })
        let folder = URL(fileURLWithPath: path).deletingLastPathComponent()
        return file.isEmpty ? path : folder.appendingPathComponent(file).standardizedFileURL.path
    }

    /// The lines that are not in a block of code.
    private static func prose(of path: String) -> [(number: Int, text: Substring)] {
        let text = String(decoding: FileManager.default.contents(atPath: path) ?? Data(), as: UTF8.self)
        var isCode = false
        return text.split(separator: "\n", omittingEmptySubsequences: false).enumerated().compactMap { index, line in
            let isFence = line.drop { $0 == " " }.hasPrefix("```")
            if isFence { isCode.toggle() }
            return isCode || isFence ? nil : (index + 1, line)
        }
    }

    /// The anchors that GitHub gives to a page's sections.
    package static func anchors(of path: String) -> Set<String> {
        var anchors: Set<String> = []
        for (_, line) in prose(of: path) where line.hasPrefix("#") {
            let title = line.drop { $0 == "#" }.drop { $0 == " " }.lowercased()
            let plain = title.filter { $0.isLetter || $0.isNumber || " -_".contains($0) }.replacing(" ", with: "-")
            var anchor = plain
            var count = 0
            while !anchors.insert(anchor).inserted {
                count += 1
                anchor = "\(plain)-\(count)"
            }
        }
        return anchors
    }
}
