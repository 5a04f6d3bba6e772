import Foundation

/// The share of bugs that each method finds and its median time, as a table and as a plot.
struct SearchTable {
    private static let colours: [String] = ["#777777", "#0072b2"]

    private let results: [SearchResult]
    private let methods: [SearchMethod]

    init(_ results: [SearchResult], methods: [SearchMethod]) {
        self.results = results
        self.methods = methods
    }

    /// In Markdown. A median is over all bugs, so a bug that was missed counts as the slowest.
    var text: String {
        let labs = Dictionary(grouping: results, by: \.lab).sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        let rows = (labs + [("All", results)]).map { name, results in
            [name, "\(results.count)"]
                + methods.map { method in
                    let times = times(of: method, in: results)
                    let middle = times.dropFirst(results.count / 2).first.map { String(format: "%.2f s", $0) }
                    return "\(times.count) (\(100 * times.count / max(1, results.count)) %), \(middle ?? "no median")"
                }
        }
        let head = ["Lab", "Variants"] + methods.map(\.title)
        return ([head, head.map { _ in "---" }] + rows).map { "| \($0.joined(separator: " | ")) |" }.joined(
            separator: "\n")
    }

    /// A plot of the percentage of bugs found against processor time, on a logarithmic axis.
    var svg: String {
        let shortest = 0.01
        let longest = Double(results.first?.budget ?? 1)
        func x(_ time: Double) -> Int {
            60 + Int(560 * log(min(max(time, shortest), longest) / shortest) / log(longest / shortest))
        }
        func y(_ percent: Double) -> Int { 290 - Int(2.5 * percent) }
        func label(_ text: String, _ x: Int, _ y: Int, _ anchor: String) -> String {
            #"<text x="\#(x)" y="\#(y)" text-anchor="\#(anchor)">\#(text)</text>"#
        }
        var parts = [
            label("Share of \(results.count) safety bugs found", 60, 24, "start"),
            label("processor seconds", 340, 332, "middle"),
        ]
        for percent in stride(from: 0.0, through: 100, by: 25) {
            parts.append(##"<path d="M60 \##(y(percent))H620" stroke="#dddddd"/>"##)
            parts.append(label("\(Int(percent)) %", 52, y(percent) + 5, "end"))
        }
        for time in [0.01, 0.1, 1, 10].filter({ $0 < longest }) + [longest] {
            parts.append(label(String(format: "%g", time), x(time), 310, "middle"))
        }
        for (row, (method, colour)) in zip(methods, Self.colours).enumerated() {
            let steps = zip(1..., times(of: method, in: results)).map {
                "H\(x($1))V\(y(100 * Double($0) / Double(results.count)))"
            }
            let line = "M60 290\(steps.joined())H620M400 \(230 + 20 * row)h30"
            parts.append(#"<path d="\#(line)" fill="none" stroke="\#(colour)" stroke-width="2"/>"#)
            parts.append(label(method.title, 440, 235 + 20 * row, "start"))
        }
        return """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 345" width="640" \
            font-family="sans-serif" font-size="14">
            <rect width="640" height="345" fill="white"/>
            \(parts.joined(separator: "\n"))
            </svg>

            """
    }

    private func times(of method: SearchMethod, in results: [SearchResult]) -> [Double] {
        results.compactMap { $0.finds[method.rawValue]?.seconds }.sorted()
    }
}
