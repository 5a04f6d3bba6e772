import Foundation

/// Reports to `labs` which bounds the tests enforce (`LAB_AUDIT`).
enum Audit {
    /// Writes the bounds that a run has enforced.
    static func write(_ bounds: Set<Findings.Bound>, judge: Judge, to path: String) {
        for bound in bounds {
            let citation: Citation = judge.cite(LabFailure(bound.kind, message: "").citing(bound.requirement)).citation
            let line = AuditLine(test: judge.name, bound: bound.text, citation: citation)
            LabEnvironment.demand { try ResultsFile.append(json: line, to: path) }
        }
    }
}
