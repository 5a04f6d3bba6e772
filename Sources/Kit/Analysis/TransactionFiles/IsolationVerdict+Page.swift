import HTMLEscaping
import Linearizability
import Serializability

extension IsolationVerdict {
    /// A self-contained HTML page with the verdict, and an anomaly's proof and figures.
    package func page(title: String, level: IsolationLevel) -> String {
        let body =
            switch self {
            case .satisfied: "<p>The history has no anomaly that this level forbids.</p>"
            case .undecided(let advice): "<p>\(advice)</p>"
            case .violated(let anomaly):
                "<h2>Anomaly: \(anomaly.name)</h2>\n<p>\(escapedHTML(anomaly.explanation))</p>\n"
                    + anomaly.figures.map { "<figure>\($0.svg)</figure>" }.joined(separator: "\n")
            }
        return """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>\(escapedHTML(title))</title>
            <style>
            body { margin: 14px 20px; color: #1c2733; background: #fff; font: 14px/1.6 system-ui, sans-serif; }
            h1 { font-size: 19px; } h2 { font-size: 16px; } h1, p { white-space: pre-wrap; overflow-wrap: anywhere; }
            h1 span { font-size: 13px; padding: 2px 9px; border-radius: 10px; color: #fff; background: #5c6b7a; }
            h1 .satisfied { background: #2e7d4f; } h1 .violated { background: #c62828; }
            figure { margin: 16px 0; overflow-x: auto; } svg { font: 13px monospace; }
            rect { fill: #dcebfa; stroke: #8fb3d9; } path { fill: none; stroke: #c62828; stroke-width: 1.5; }
            </style>
            </head>
            <body>
            <h1>\(escapedHTML(title)) <span class="\(word)">\(level.rawValue) \(word)</span></h1>
            \(body)
            </body>
            </html>

            """
    }
}

extension Figure {
    /// A box for each transaction. The last arrow returns along the left edge.
    fileprivate var svg: String {
        let boxHeight = 48
        let rowHeight = 92
        let characters = rows.flatMap { [$0.title.count, $0.operations.count, ($0.arrow?.count ?? 0) + 4] }.max() ?? 0
        let width = 8 * characters + 24
        let shapes = rows.enumerated().map { index, row in
            let top = index * rowHeight + 1
            let box = """
                <rect x="40" y="\(top)" width="\(width)" height="\(boxHeight)" rx="5"/>
                <text x="52" y="\(top + 19)" font-weight="bold">\(escapedHTML(row.title))</text>
                <text x="52" y="\(top + 38)">\(escapedHTML(row.operations))</text>
                """
            guard let arrow = row.arrow else { return box }
            let route =
                index == rows.count - 1 ? "v 30 H 10 V 25 H 39 m -8 -5 l 8 5 l -8 5" : "v 43 m -5 -8 l 5 8 l 5 -8"
            return """
                \(box)
                <path d="M 70 \(top + boxHeight) \(route)"/>
                <text x="84" y="\(top + boxHeight + 24)">\(escapedHTML(arrow))</text>
                """
        }
        return """
            <svg width="\(width + 42)" height="\(rows.count * rowHeight)">
            \(shapes.joined(separator: "\n"))
            </svg>
            """
    }
}
