/// Transactions, one below the other. In a cycle, an arrow leads from each to the next, and from the last to the first.
package struct Figure: Sendable {
    package struct Row: Sendable {
        /// The transaction's name, with its client and its outcome.
        package let title: String
        package let operations: String
        /// The label of the arrow from this transaction to the next.
        package let arrow: String?
    }

    package let rows: [Row]

    /// The figure drawn in ASCII.
    var text: String {
        guard rows.contains(where: { $0.arrow != nil }) else {
            return rows.map { "\($0.title): \($0.operations)" }.joined(separator: "\n")
        }
        let lines = rows.enumerated().flatMap { index, row in
            [
                "\(index == 0 ? "+->" : "|  ") \(row.title): \(row.operations)", "|    | \(row.arrow ?? "")",
                index == rows.count - 1 ? "+----+" : "|    v",
            ]
        }
        return lines.joined(separator: "\n")
    }
}
