/// A function of the submission that passes its format and values on unchanged, like the `DPrintf` of MIT's labs:
///
///     func DPrintf(_ format: String, _ values: any CVarArg...) { print(String(format: format, arguments: values)) }
///
/// The format is then checked at each call of this function, and not inside it.
struct FormatWrapper {
    /// The function's USR, the compiler's unique name for a declaration.
    let function: String
    private let format: String
    private let values: String

    /// - Parameter item: a top-level declaration. Methods do not qualify, because a call through a protocol would not
    ///   be seen.
    /// - Returns: nil if it is not such a function, or if another lab could call it.
    init?(in item: SyntaxTree.Node) {
        let parameters = (item["params"] as? SyntaxTree.Node)?["params"] as? [SyntaxTree.Node] ?? []
        let isString = { (parameter: SyntaxTree.Node) in parameter["interface_type"] as? String == "$sSSD" }
        guard item.kind == "func_decl", let function = item["usr"] as? String,
            ["internal", "fileprivate", "private"].contains(item["access"] as? String),
            parameters.last?["variadic"] as? Bool == true, let values = parameters.last?.declaredName,
            // A property wrapper could replace a parameter's value.
            parameters.allSatisfy(\.attributes.isEmpty),
            let format = parameters.dropLast().last(where: isString)?.declaredName
        else { return nil }
        // The parameters are recognised by name, so nothing may shadow them, including these implicit variables.
        var declared = ["error", "newValue", "oldValue"]
        SyntaxTree.walk(item, 0..<Int.max) { node, _ in
            if let name = node.declaredName { declared.append(name) }
        }
        guard declared.count(where: { [format, values].contains($0) }) == 2 else { return nil }
        self.function = function
        self.format = format
        self.values = values
    }

    /// Whether a call's arguments are exactly the two parameters.
    func isForwarded(by call: SyntaxTree.Node) -> Bool {
        let names = call.arguments.map { ($0["expr"] as? SyntaxTree.Node).flatMap(Self.name) }
        return names == [format, values]
    }

    /// The name of the local variable or parameter that an expression refers to, if it does.
    private static func name(_ expression: SyntaxTree.Node) -> String? {
        expression.kind == "declref_expr" && expression.reference?.declaration == ""
            ? expression.reference?.name : nil
    }
}
