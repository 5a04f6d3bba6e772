/// A number that comes from a solution, and so can be anything.
///
/// Refuse one only where the graders cannot go on with it. An odd number that does no harm passes.
package struct ReportedNumber {
    /// No run counts this far, and a loop over so many numbers would block the graders.
    package static let limit: Int = 1 << 32

    private let value: Int
    private let field: String
    private let source: String

    package init(_ value: Int, as field: String, from source: String) {
        self.value = value
        self.field = field
        self.source = source
    }

    /// A failure such as "S0's inspect() reports -1 as votedFor; no vote is nil."
    @_optimize(none)
    package func misuse(_ remedy: String = "it must count up from 0 in small steps", nodes: [Int] = []) -> LabFailure {
        LabFailure(
            .misuse, nodes: nodes, message: "\(source) reports \(value) as \(field); \(remedy).",
            question: "Is that the real value, and not a placeholder such as -1 or Int.max?"
        ).citing("Kit.4")
    }

    /// - Throws: `misuse` on an overflow.
    package func adding(_ amount: Int) throws(LabFailure) -> Int {
        let (sum, overflows): (Int, Bool) = value.addingReportingOverflow(amount)
        if overflows { throw misuse() }
        return sum
    }
}
