/// Judges a submission by what its names refer to, as the compiler resolves them: other things may be called alike.
struct ReferenceScreen {
    let policy: ScreenPolicy
    /// The formats that functions hand on, by these functions.
    private let handedOn: [String: HandedOn]

    /// - Parameter trees: the files of a lab with their types.
    init(policy: ScreenPolicy, trees: some Sequence<SyntaxTree>) {
        self.policy = policy
        let all = trees.flatMap(\.items).compactMap { HandedOn(in: $0) }
        handedOn = Dictionary(all.map { ($0.function, $0) }) { $1 }
    }

    /// What a file holds that isn't let in.
    /// - Parameter tree: the file with its types.
    func findings(in tree: SyntaxTree, file: String) -> Set<ForbiddenUse> {
        var findings: Set<ForbiddenUse> = []
        func complain(_ name: String, _ place: Int, _ reason: String) {
            findings.insert(ForbiddenUse(file: file, line: tree.line(at: place), name: name, reason: reason))
        }
        for item in tree.items { look(at: item, place: 0, isFilledIn: false, given: nil, complain: complain) }
        tree.walk { node, range in
            guard node.kind == "protocol" else { return }
            for member in node.members where member.mayStandForInternals {
                complain(
                    member.declaredName ?? "format", member.extent?.lowerBound ?? range.lowerBound,
                    "could expose an internal or formatting function of Swift: rename it")
            }
        }
        return findings
    }

    /// - Parameters:
    ///   - isFilledIn: whether it is what a call calls that gives it a format and values that fit.
    ///   - given: the format that the function around it hands on.
    private func look(
        at value: Any, place: Int, isFilledIn: Bool, given: HandedOn?,
        complain: (_ name: String, _ place: Int, _ reason: String) -> Void
    ) {
        if let list = value as? [Any] {
            for item in list { look(at: item, place: place, isFilledIn: false, given: given, complain: complain) }
        }
        guard let node = value as? SyntaxTree.Node else { return }
        let place = node.extent?.lowerBound ?? place
        if let (name, declaration) = node.reference, !declaration.isEmpty {
            let isOfOthers = !policy.isOfLabs(declaration)
            if isOfOthers, name.hasPrefix("_"), node["implicit"] as? Bool != true {
                complain(name, place, SourceScreen.reasonOfInternals)
            }
            if isOfOthers && declaration.contains("7CVarArg") || handedOn[declaration] != nil, !isFilledIn {
                complain(
                    "format", place,
                    "could read arbitrary memory: write the format as one literal, with %d, %x or %.2f "
                        + "for numbers and %@ for a String")
            }
        }
        let given = (node["usr"] as? String).flatMap { handedOn[$0] } ?? given
        let isFilledIn =
            isFilledIn || node.kind == "call_expr" && (Format(of: node)?.fits == true || given?.isAll(of: node) == true)
        for (key, child) in node {
            look(
                at: child, place: place, isFilledIn: isFilledIn && ["fn", "sub_expr"].contains(key), given: given,
                complain: complain)
        }
    }
}

extension SyntaxTree.Node {
    /// Whether a requirement of a protocol has the name of something that isn't let in: a type of others that has it
    /// would conform by it.
    fileprivate var mayStandForInternals: Bool {
        if let name = declaredName {
            return ["appendingFormat", "localizedStringWithFormat"].contains(name)
                || kind == "func_decl" && name.hasPrefix("_")
        }
        return ((self["name"] as? SyntaxTree.Node)?["args"] as? [String])?.first == "format"
    }
}
