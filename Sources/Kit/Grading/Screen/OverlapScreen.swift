/// Judges a submission by memory that may be gone when it is used: Swift finds accesses that overlap within a task
/// alone. Who waits for a function that changes a variable in place lets others replace that variable meanwhile.
struct OverlapScreen {
    /// How the types begin, as they are mangled, whose values are lent where others are copied.
    private let uncopied: [String]

    /// - Parameter trees: the files of a lab with their types.
    init(trees: some Sequence<SyntaxTree>) {
        var uncopied: [String] = []
        for tree in trees {
            tree.walk { node, _ in
                guard ["struct_decl", "enum_decl"].contains(node.kind), let name = node["usr"] as? String,
                    let inherited = node["inherits"] as? SyntaxTree.Node,
                    let conformances = inherited["conformances"] as? [SyntaxTree.Node],
                    !conformances.contains(where: { $0["protocol"] as? String == "s:s8CopyableP" })
                else { return }
                uncopied.append("$s" + name.dropFirst(2))
            }
        }
        self.uncopied = uncopied
    }

    /// What a file holds that isn't let in.
    /// - Parameter tree: the file with its types.
    func findings(in tree: SyntaxTree, file: String) -> Set<ForbiddenUse> {
        var findings: Set<ForbiddenUse> = []
        for function in tree.functions {
            var surroundings = Surroundings(captured: Self.captured(in: function), uncopied: uncopied)
            SyntaxTree.walk(function, 0..<tree.text.count) { node, range in
                surroundings.enter(node)
                guard node.lends(in: surroundings) else { return }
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

    /// The variables that functions hold which may run at any time, with their types.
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

/// What is known where an expression stands.
private struct Surroundings {
    /// The variables that functions hold which may run at any time.
    let captured: Set<String>
    /// How the types begin, as they are mangled, whose values aren't copied.
    let uncopied: [String]
    /// What the compiler has opened of type `any`, by the names that it gives it.
    private(set) var opened: [String: SyntaxTree.Node] = [:]

    init(captured: Set<String>, uncopied: [String]) { (self.captured, self.uncopied) = (captured, uncopied) }

    mutating func enter(_ node: SyntaxTree.Node) {
        guard node.kind == "open_existential_expr", let value = node["opaque_value"] as? SyntaxTree.Node,
            let name = value["identity"] as? String
        else { return }
        opened[name] = node["existential_value"] as? SyntaxTree.Node
    }
}

extension SyntaxTree.Node {
    /// The name of a variable that it refers to, with its type.
    fileprivate var variable: String? {
        guard let declaration = self["decl"] as? SyntaxTree.Node, let name = reference?.name, name != "self"
        else { return nil }
        return "\(name) \(declaration["type_usr"] as? String ?? "")"
    }

    /// Whether it is a call that may wait, and that changes or reads in place what others can reach meanwhile.
    fileprivate func lends(in surroundings: Surroundings) -> Bool {
        let lends = arguments.contains { argument in
            guard let lent = argument["expr"] as? SyntaxTree.Node else { return false }
            return (argument["inout"] as? Bool == true || surroundings.uncopied.contains(where: lent.type.hasPrefix))
                && lent.isShared(in: surroundings)
        }
        guard lends else { return false }
        let function = kind == "dot_syntax_call_expr" ? self : self["fn"] as? SyntaxTree.Node
        // The type of an async function, as it is mangled.
        return function?.type.contains(/Ya(K|Y[A-Za-z])*(c|XE)D$/) == true
    }

    /// Whether others may reach what an expression stands for: it is in an object, or no function's own.
    private func isShared(in surroundings: Surroundings) -> Bool {
        if kind == "declref_expr" {
            return reference?.declaration.isEmpty != true || variable.map(surroundings.captured.contains) == true
        }
        if kind == "opaque_value_expr" {
            return surroundings.opened[self["identity"] as? String ?? ""]?.isShared(in: surroundings) ?? true
        }
        // A key path may lead through an object.
        if kind == "keypath_application_expr" { return true }
        guard let whole = self["base"] as? SyntaxTree.Node else {
            return (self["sub_expr"] as? SyntaxTree.Node)?.isShared(in: surroundings) ?? true
        }
        // Parts of structures, enumerations and tuples, not of objects.
        let isValue = whole.type.contains(/(V|O|G|t|z|S[A-Za-z])D$/) && !whole.type.contains(/C(y.*G)?D$/)
        return !isValue || whole.isShared(in: surroundings)
    }
}
