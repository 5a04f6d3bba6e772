/// A self-contained HTML page of benchmark results.
struct Page {
    let title: String
    /// The HTML of each section, in order.
    let sections: [String]

    /// The complete HTML document.
    var text: String {
        """
        <!DOCTYPE html>
        <html lang="en"><meta charset="utf-8"><title>\(title)</title>
        <style>
        body { font-family: sans-serif; max-width: 45em; margin: 2em auto; padding: 0 1em }
        h1 { font-size: 1.4em } h2 { font-size: 1.1em; margin-top: 2em }
        th, td { padding: 0.2em 0.8em; text-align: right } th:first-child, td:first-child { text-align: left }
        tr { border-bottom: 1px solid #ddd } table { border-collapse: collapse }
        </style>
        <h1>\(title)</h1>
        \(sections.joined(separator: "\n"))
        </html>

        """
    }

    /// A table, for one of the sections.
    /// - Parameters:
    ///   - head: the column titles.
    ///   - rows: the cells; the first of each row names it.
    static func table(_ head: [String], _ rows: [[String]]) -> String {
        func row(_ cells: [String], _ tag: String) -> String {
            "<tr>" + cells.map { "<\(tag)>\($0)</\(tag)>" }.joined() + "</tr>"
        }
        return "<table>\n\(([row(head, "th")] + rows.map { row($0, "td") }).joined(separator: "\n"))\n</table>"
    }
}
