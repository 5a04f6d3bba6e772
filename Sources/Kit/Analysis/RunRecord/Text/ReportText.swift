/// Reads the text of a failure report.
package enum ReportText {
    /// The paragraphs of a report that say what happened and what to check.
    package static func mainPoints(of report: [String]) -> [String] {
        ["  Problem: ", "  Hint: ", "  Check: "].flatMap { label -> [String] in
            let rest: ArraySlice<String> = report.drop { !$0.hasPrefix(label) }
            return Array(rest.prefix(1) + rest.dropFirst().prefix { $0.hasPrefix("   ") })
        }
    }
}
