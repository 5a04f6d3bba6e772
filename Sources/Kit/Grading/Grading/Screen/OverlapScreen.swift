/// Refuses in-place access to shared storage across an `await`. Swift enforces exclusive access only within one task.
/// While an async call has an `inout` or borrowed argument, another task can replace that variable, and the call then
/// uses freed memory.
struct OverlapScreen {
    /// The mangled prefixes of the lab's `~Copyable` types, whose arguments are borrowed instead of copied.
    private let noncopyable: [String]

    /// - Parameter trees: the type-checked files of a lab.
    init(trees: some Sequence<SyntaxTree>) {
        var noncopyable: [String] = []
        for tree in trees {
            tree.walk { node, _ in
                guard ["struct_decl", "enum_decl"].contains(node.kind), let name = node["usr"] as? String,
                    let inherited = node["inherits"] as? SyntaxTree.Node,
                    let conformances = inherited["conformances"] as? [SyntaxTree.Node],
                    !conformances.contains(where: { $0["protocol"] as? String == "s:s8CopyableP" })
                else { return }
                noncopyable.append("$s" + name.dropFirst(2))
            }
        }
        self.noncopyable = noncopyable
    }

    func findings(in tree: SyntaxTree, file: String) -> Set<ForbiddenUse> {
        var findings: Set<ForbiddenUse> = []
        for function in tree.functions {
            var context = Context(captured: Self.captured(in: function), noncopyable: noncopyable)
            SyntaxTree.walk(function, 0..<tree.text.count) { node, range in
                context.enter(node)
                guard node.borrowsAcrossAwait(in: context) else { return }
                findings.insert(
                    ForbiddenUse(
                        file: file, line: tree.line(at: range.lowerBound), name: "inout",
                        reason:
                            "is accessed in place while another task could replace it: copy it to a local variable, "
                            + "and write it back after 'await'"))
            }
        }
        return findings
    }

    /// The local variables that escaping closures capture. Other tasks can change those.
    private static func captured(in function: SyntaxTree.Node) -> Set<String> {
        var captured: Set<String> = []
        SyntaxTree.walk(function, 0..<Int.max) { node, _ in
            if node.kind == "captured_value", node["is_no_escape"] as? Bool != true, let name = node.variable {
                captured.insert(name)
            }
        }
        return captured
    }
}

/// What is known about the function around an expression.
private struct Context {
    let captured: Set<String>
    let noncopyable: [String]
    /// The expression behind each opened existential (`any P`), by the identity that the compiler gave it.
    private(set) var opened: [String: SyntaxTree.Node] = [:]

    init(captured: Set<String>, noncopyable: [String]) {
        self.captured = captured
        self.noncopyable = noncopyable
    }

    mutating func enter(_ node: SyntaxTree.Node) {
        guard node.kind == "open_existential_expr", let value = node["opaque_value"] as? SyntaxTree.Node,
            let name = value["identity"] as? String
        else { return }
        opened[name] = node["existential_value"] as? SyntaxTree.Node
    }
}

extension SyntaxTree.Node {
    /// The name and type of the variable that this node refers to. Local variables have no unique identifier.
    fileprivate var variable: String? {
        guard let declaration = self["decl"] as? SyntaxTree.Node, let name = reference?.name, name != "self"
        else { return nil }
        return "\(name) \(declaration["type_usr"] as? String ?? "")"
    }

    /// Whether this is an async call with an `inout` or borrowed argument that another task can reach.
    fileprivate func borrowsAcrossAwait(in context: Context) -> Bool {
        let borrows = arguments.contains { argument in
            guard let borrowed = argument["expr"] as? SyntaxTree.Node else { return false }
            return (argument["inout"] as? Bool == true || context.noncopyable.contains(where: borrowed.type.hasPrefix))
                && borrowed.isShared(in: context)
        }
        guard borrows else { return false }
        let function = kind == "dot_syntax_call_expr" ? self : self["fn"] as? SyntaxTree.Node
        // In a mangled function type, `Ya` means async.
        return function?.type.contains(/Ya(K|Y[A-Za-z])*(c|XE)D$/) == true
    }

    /// Whether another task could reach this expression's storage. Returns true when in doubt.
    private func isShared(in context: Context) -> Bool {
        if kind == "declref_expr" {
            return reference?.declaration.isEmpty != true || variable.map(context.captured.contains) == true
        }
        if kind == "opaque_value_expr" {
            return context.opened[self["identity"] as? String ?? ""]?.isShared(in: context) ?? true
        }
        // A key path may lead through an object.
        if kind == "keypath_application_expr" { return true }
        guard let whole = self["base"] as? SyntaxTree.Node else {
            return (self["sub_expr"] as? SyntaxTree.Node)?.isShared(in: context) ?? true
        }
        // A member of a struct, enum or tuple is shared if the whole is. A member of an object always is.
        let isValue = whole.type.contains(/(V|O|G|t|z|S[A-Za-z])D$/) && !whole.type.contains(/C(y.*G)?D$/)
        return !isValue || whole.isShared(in: context)
    }
}
