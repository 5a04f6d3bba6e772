import SwiftSyntax

extension SyntaxProtocol {
    /// The node's range in its file, without the surrounding spaces and comments.
    var place: Range<Int> { start..<end }
    var start: Int { positionAfterSkippingLeadingTrivia.utf8Offset }
    var end: Int { endPositionBeforeTrailingTrivia.utf8Offset }

    /// The innermost ancestor of the given type.
    func enclosing<Wanted: SyntaxProtocol>(_ type: Wanted.Type) -> Wanted? {
        var node = parent
        while let here = node {
            if let wanted = here.as(Wanted.self) { return wanted }
            node = here.parent
        }
        return nil
    }

    /// Whether the node has a descendant of this type, outside nested closures and type declarations.
    func hasOwn<Wanted: SyntaxProtocol>(_ type: Wanted.Type) -> Bool {
        children(viewMode: .sourceAccurate).contains { child in
            if child.is(Wanted.self) { return true }
            if child.is(ClosureExprSyntax.self) || child.isProtocol(DeclGroupSyntax.self) { return false }
            return child.hasOwn(type)
        }
    }
}

extension ClosureExprSyntax {
    /// Whether the closure already contains an `await`, and so may suspend.
    var isAsync: Bool { statements.hasOwn(AwaitExprSyntax.self) || statements.contains { $0.isForAwait } }
}

extension CodeBlockItemSyntax {
    fileprivate var isForAwait: Bool { item.as(ForStmtSyntax.self)?.awaitKeyword != nil }
}

extension InfixOperatorExprSyntax {
    var symbol: String { self.operator.as(BinaryOperatorExprSyntax.self)?.operator.text ?? "" }
}

extension ConditionElementSyntax {
    /// Whether the condition binds a name, and so cannot be removed.
    var bindsNames: Bool {
        switch condition {
        case .optionalBinding: true
        case .matchingPattern(let pattern):
            pattern.pattern.hasOwn(ValueBindingPatternSyntax.self)
                || pattern.pattern.is(ValueBindingPatternSyntax.self)
        default: false
        }
    }
}
