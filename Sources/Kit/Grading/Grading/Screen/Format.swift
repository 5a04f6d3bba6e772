/// The format string and the values of a call such as `String(format: "%d", 3)`. A format that does not match its
/// values can read arbitrary memory, for example by treating a number as an address.
struct Format {
    private let text: String?
    /// The mangled types of the values; nil if the call does not list them one by one.
    private let values: [String]?
    private let isLogged: Bool

    /// - Returns: nil if a call has no arguments.
    init?(of call: SyntaxTree.Node) {
        let arguments = call.arguments.compactMap { $0["expr"] as? SyntaxTree.Node }
        guard let last = arguments.last else { return nil }
        text = arguments.dropLast().last { $0.type == "$sSSD" }?["value"] as? String
        var function = call["fn"] as? SyntaxTree.Node
        while let inner = function?["sub_expr"] as? SyntaxTree.Node { function = inner }
        isLogged = function?.reference?.name == "NSLog"
        let array = last["sub_expr"] as? SyntaxTree.Node ?? last
        values = (array["elements"] as? [SyntaxTree.Node])?.map {
            ($0["sub_expr"] as? SyntaxTree.Node)?.type ?? ""
        }
    }

    /// Whether the format is a literal that reads no more values than are listed, has no `%s`, `%n` or `*`, and uses
    /// `%@` only for a String.
    var isSafe: Bool {
        // NSLog may take a computed format if it has no values, because no server can read its output.
        guard let text else { return isLogged && values?.isEmpty != false }
        let specifier = /%[-+ 0#]*[0-9]*(\.[0-9]+)?(hh|h|ll|l|q|z|t|j)?[diuxXofFeEgGaAcp@]/
        let format = text.replacing("%%", with: "")
        let specifiers = format.matches(of: specifier).map { $0.output.0 }
        guard !format.replacing(specifier, with: "").contains("%") else { return false }
        guard specifiers.contains(where: { $0.hasSuffix("@") }) else {
            return specifiers.count <= values?.count ?? .max
        }
        guard let values, specifiers.count <= values.count else { return false }
        // Allow only String, Int and Double. Another type may occupy two vararg slots, so that a later `%@` would read
        // a number as a pointer.
        return values.allSatisfy { ["$sSSD", "$sSiD", "$sSdD"].contains($0) }
            && zip(specifiers, values).allSatisfy { !$0.hasSuffix("@") || $1 == "$sSSD" }
    }
}
