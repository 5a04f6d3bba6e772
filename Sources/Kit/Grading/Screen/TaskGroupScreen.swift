/// Judges a submission by task groups that it keeps: a group is gone when the function ends that it was made for, and
/// Swift trusts that nobody uses it after that.
struct TaskGroupScreen {
    let policy: ScreenPolicy

    /// What a file holds that isn't let in.
    /// - Parameter tree: the file with its types.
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
    private static func isOfGroup(_ type: String) -> Bool {
        type.contains("ScG") || type.contains("Scg") || type.contains("DiscardingTaskGroupV")
    }

    /// Where it uses a task group for something that doesn't hold the group.
    fileprivate var groupsInUse: [ClosedRange<Int>] {
        if kind == "inout_expr" { return [(self["sub_expr"] as? SyntaxTree.Node)?.extent].compactMap(\.self) }
        guard ["member_ref_expr", "dot_syntax_call_expr"].contains(kind) else { return [] }
        // `for await` makes an iterator that nobody sees.
        if Self.isOfGroup(type), self["implicit"] as? Bool != true { return [] }
        let bases = [self["base"] as? SyntaxTree.Node] + arguments.map { $0["expr"] as? SyntaxTree.Node }
        return bases.compactMap { $0?.extent }
    }

    /// Whether it copies a task group, or is a function of the submission that takes one and doesn't know what it is.
    fileprivate func keepsGroup(unless used: Set<ClosedRange<Int>>, _ policy: ScreenPolicy) -> Bool {
        let declaration = self["decl"] as? SyntaxTree.Node
        guard let name = reference?.declaration, !name.isEmpty else {
            guard Self.isOfGroup(type), ["load_expr", "copy_expr", "declref_expr"].contains(kind) else { return false }
            if type.contains(/^\$s(Sc[Gg]|12_Concurrency[0-9]+(Throwing)?DiscardingTaskGroupV)/) {
                return extent.map(used.contains) != true
            }
            // Declared within a function, it has a type of its own.
            return (declaration?["type_usr"] as? String).map(Self.isOfGroup) == false
        }
        guard policy.isOfLabs(name), let map = declaration?["substitutions"] as? SyntaxTree.Node,
            let substitutions = map["substitutions"] as? [SyntaxTree.Node]
        else { return false }
        return substitutions.contains { Self.isOfGroup($0["replacement_type"] as? String ?? "") }
    }
}
