/// The plot of `labs bench-live`: a pair of horizontal bars for each load.
struct BarChart {
    struct Group {
        let name: String
        /// One for each of `series`.
        let values: [Double]
    }

    private static let series: [(name: String, colour: String)] = [("Quorum", "#2471a3"), ("etcd", "#999999")]
    private static let left: Int = 270
    private static let top: Int = 44
    private static let barLength: Double = 360
    private static let groupHeight: Int = 52

    let groups: [Group]

    var svg: String {
        let height = Self.top + Self.groupHeight * groups.count
        return """
            <svg xmlns="http://www.w3.org/2000/svg" width="760" height="\(height)" font-family="sans-serif" \
            font-size="13">
            <rect width="100%" height="100%" fill="white"/>
            <text x="\(Self.left)" y="24" font-weight="bold">Operations per second, three servers</text>
            \(groups.indices.flatMap(shapes).joined(separator: "\n"))
            </svg>

            """
    }

    private func shapes(of index: Int) -> [String] {
        let largest = groups.flatMap(\.values).max() ?? 1
        let top = Self.top + Self.groupHeight * index
        let label = #"<text x="\#(Self.left - 10)" y="\#(top + 23)" text-anchor="end">\#(groups[index].name)</text>"#
        return [label]
            + zip(Self.series, groups[index].values).enumerated().map { row, bar in
                let ((name, colour), value) = bar
                let y = top + 19 * row
                let width = Int(Self.barLength * value / largest)
                return #"<rect x="\#(Self.left)" y="\#(y)" width="\#(width)" height="17" fill="\#(colour)"/>"#
                    + #"<text x="\#(Self.left + width + 6)" y="\#(y + 13)">\#(name) \#(fixed(value, 0))</text>"#
            }
    }
}
