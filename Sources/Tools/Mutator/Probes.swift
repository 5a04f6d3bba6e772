import SwiftSyntax

extension Region {
    /// The position for a probe, which records that a mutation was reached: before the innermost statement
    /// around it that may have a neighbour. A run that never gets there is the same with the mutant and without.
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
    /// Whether it may have to stay alone, as the value of a closure or of a branch does.
    fileprivate var mayBeValue: Bool {
        guard let list = parent?.as(CodeBlockItemListSyntax.self), list.count == 1 else { return false }
        guard let owner = list.parent?.as(CodeBlockSyntax.self)?.parent else { return true }
        if let condition = owner.as(IfExprSyntax.self) { return condition.elseBody != nil }
        return !owner.is(StmtSyntax.self)
    }
}
