/// Where an invariant is stated, and the kinds of failure that violate it.
package struct Source: Sendable {
    /// The section of the lab's paper, such as "5.4.1".
    package let paper: String
    /// Its name in the formal specification.
    package let specification: String
    package let kinds: [LabFailure.Kind]

    package init(paper: String, specification: String, finds kinds: LabFailure.Kind...) {
        self.paper = paper
        self.specification = specification
        self.kinds = kinds
    }
}
