/// Refuses code that could keep a task group. A group's memory is freed when its `with…TaskGroup` call returns, but
/// Swift does not stop a copy from escaping, so using one later would access freed memory.
struct TaskGroupScreen {
    let policy: ScreenPolicy

    func findings(in tree: SyntaxTree, file: String) -> Set<ForbiddenUse> {
        var findings: Set<ForbiddenUse> = []
        for function in tree.functions {
            var used: Set<ClosedRange<Int>> = []
            SyntaxTree.walk(function, 0..<tree.text.count) { node, range in
                used.formUnion(node.groupsInUse)
                guard node.keepsGroup(unless: used, policy) else { return }
                findings.insert(
                    ForbiddenUse(
                        file: file, line: tree.line(at: range.lowerBound), name: "TaskGroup",
                        reason: "could be used after its scope ends: do not store it, and pass it as 'inout'"))
            }
        }
        return findings
    }
}

extension SyntaxTree.Node {
    private static func mentionsGroup(_ type: String) -> Bool {
        type.contains("ScG") || type.contains("Scg") || type.contains("DiscardingTaskGroupV")
    }

    /// The source ranges of operands through which a task group cannot escape: an `inout` argument, or the base of a
    /// member access that returns neither a group nor its iterator.
    fileprivate var groupsInUse: [ClosedRange<Int>] {
        if kind == "inout_expr" { return [(self["sub_expr"] as? SyntaxTree.Node)?.extent].compactMap(\.self) }
        guard ["member_ref_expr", "dot_syntax_call_expr"].contains(kind) else { return [] }
        // An explicit iterator holds the group. The implicit one of `for await` cannot escape.
        if Self.mentionsGroup(type), self["implicit"] as? Bool != true { return [] }
        let bases = [self["base"] as? SyntaxTree.Node] + arguments.map { $0["expr"] as? SyntaxTree.Node }
        return bases.compactMap { $0?.extent }
    }

    /// Whether this node copies a task group, or passes its type as a generic argument to lab code, which could copy it
    /// unnoticed.
    fileprivate func keepsGroup(unless used: Set<ClosedRange<Int>>, _ policy: ScreenPolicy) -> Bool {
        let declaration = self["decl"] as? SyntaxTree.Node
        guard let name = reference?.declaration, !name.isEmpty else {
            guard Self.mentionsGroup(type), ["load_expr", "copy_expr", "declref_expr"].contains(kind) else {
                return false
            }
            if type.contains(/^\$s(Sc[Gg]|12_Concurrency[0-9]+(Throwing)?DiscardingTaskGroupV)/) {
                return extent.map(used.contains) != true
            }
            // A local generic function: its declared type mentions no group, but the type of this use does.
            return (declaration?["type_usr"] as? String).map(Self.mentionsGroup) == false
        }
        guard policy.isLabDeclaration(name), let map = declaration?["substitutions"] as? SyntaxTree.Node,
            let substitutions = map["substitutions"] as? [SyntaxTree.Node]
        else { return false }
        return substitutions.contains { Self.mentionsGroup($0["replacement_type"] as? String ?? "") }
    }
}
