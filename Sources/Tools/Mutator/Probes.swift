import SwiftSyntax

extension Region {
    /// Where to insert the coverage probe for a mutation: before the innermost enclosing statement that is not an
    /// implicitly returned expression. The mutant cannot affect a run that never reaches the probe.
    /// - Returns: nil if the region has no statements.
    func probe(for mutation: Mutation) -> Int? {
        guard case .body(let statements, _) = shape else { return nil }
        let first = AbsolutePosition(utf8Offset: mutation.edits[0].range.lowerBound)
        var item = statements.token(at: first)?.enclosing(CodeBlockItemSyntax.self)
        while let inner = item, inner.start > statements.start, inner.mayBeValue {
            item = inner.enclosing(CodeBlockItemSyntax.self)
        }
        return item?.start ?? statements.start
    }
}

extension CodeBlockItemSyntax {
    /// Whether this may be the implicit value of a closure or branch, and so must remain its only statement.
    fileprivate var mayBeValue: Bool {
        guard let list = parent?.as(CodeBlockItemListSyntax.self), list.count == 1 else { return false }
        guard let owner = list.parent?.as(CodeBlockSyntax.self)?.parent else { return true }
        if let condition = owner.as(IfExprSyntax.self) { return condition.elseBody != nil }
        return !owner.is(StmtSyntax.self)
    }
}
