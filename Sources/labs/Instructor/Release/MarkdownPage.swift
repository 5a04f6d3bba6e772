import Foundation

/// A page in Markdown, as far as its links go.
struct MarkdownPage {
    /// Where links lead, with the number of the line.
    let links: [(line: Int, target: String)]
    private let path: String
    private let name: String

    /// - Parameters:
    ///   - path: the file.
    ///   - name: what people call it.
    init(_ path: String, name: String) {
        (self.path, self.name) = (path, name)
        links = Self.prose(of: path).flatMap { number, text in
            // What stands between backticks is shown, and no link.
            text.replacing(/`[^`]*`/, with: "").matches(of: /\]\(([^)\s]+)\)/).map { (number, String($0.output.1)) }
        }
    }

    /// Links to files that aren't there, or to chapters that they don't have; those to other places are believed.
    var deadLinks: [String] {
        links.compactMap { line, target in
            if target.contains("://") || target.hasPrefix("mailto:") { return nil }
            let parts = target.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
            let folder = URL(fileURLWithPath: path).deletingLastPathComponent()
            let file =
                parts[0].isEmpty ? path : folder.appendingPathComponent(String(parts[0])).standardizedFileURL.path
            guard FileManager.default.fileExists(atPath: file) else {
                return "\(name):\(line) leads to \(target), which isn't there"
            }
            guard parts.count == 2, !Self.anchors(of: file).contains(String(parts[1])) else { return nil }
            return "\(name):\(line) leads to \(target), and there is no such chapter"
        }
    }

    /// The lines that are no code.
    private static func prose(of path: String) -> [(Int, Substring)] {
        let text = String(decoding: FileManager.default.contents(atPath: path) ?? Data(), as: UTF8.self)
        var isCode = false
        return text.split(separator: "\n", omittingEmptySubsequences: false).enumerated().compactMap { index, line in
            let isFence = line.drop { $0 == " " }.hasPrefix("```")
            if isFence { isCode.toggle() }
            return isCode || isFence ? nil : (index + 1, line)
        }
    }

    /// What GitHub calls the chapters of a page.
    private static func anchors(of path: String) -> Set<String> {
        var anchors: Set<String> = []
        for (_, line) in prose(of: path) where line.hasPrefix("#") {
            let title = line.drop { $0 == "#" }.drop { $0 == " " }.lowercased()
            let plain = title.filter { $0.isLetter || $0.isNumber || " -_".contains($0) }.replacing(" ", with: "-")
            var (anchor, count) = (plain, 0)
            while !anchors.insert(anchor).inserted {
                count += 1
                anchor = "\(plain)-\(count)"
            }
        }
        return anchors
    }
}
