/// Finds the closures that may be passed to `withUnsafeBytes`: those that only copy bytes or load numbers, so that the
/// pointer cannot escape and nothing outside the buffer is read.
enum ByteReaders {
    /// The mangled names of the *plain* types, through which no pointer can escape: numbers, `[UInt8]` and `Data`.
    private static let plain = #"(S[iudf]|s[456]U?Int(8|16|32|64)V|Says5UInt8VG|20FoundationEssentials4DataV)"#

    /// The offsets, from `{` to `}`, of each such closure. It takes an `UnsafeRawBufferPointer` (mangled `SW`), and
    /// returns a plain type or nothing.
    static func ranges(in tree: SyntaxTree) -> [ClosedRange<Int>] {
        guard let reader = try? Regex(#"\$sy(y|\#(plain))SW[KXEYbc]*D"#) else { return [] }
        var ranges: [ClosedRange<Int>] = []
        tree.walk { node, _ in
            guard node.kind == "closure_expr" || node.kind == "autoclosure_expr", let extent = node.extent,
                node.type.wholeMatch(of: reader) != nil, onlyCopies(node)
            else { return }
            ranges.append(extent)
        }
        return ranges
    }

    /// Whether a closure uses only the functions that are listed here and plain variables, and every call returns a
    /// plain value.
    private static func onlyCopies(_ function: SyntaxTree.Node) -> Bool {
        let declarations = [
            // load and loadUnaligned of UnsafeRawBufferPointer
            "SW4load", "SW13loadUnaligned",
            // the initialisers of Array and Data that copy a sequence
            "SaySayxGqd__c", "20FoundationEssentials4DataVyACxcST",
            // append(contentsOf:) of Array and of Data
            "Sa6append10contentsOf", "20FoundationEssentials4DataV6append10contentsOf",
            // the sum, the difference and the product of Int
            "Si1poi", "Si1soi", "Si1moi",
            // conversions between integers, and of their byte order
            "SZss17FixedWidthInteger", "SUss17FixedWidthInteger", "s17FixedWidthIntegerPsE",
        ]
        guard let value = try? Regex(#"\$s(SW|yt|\#(plain))D"#) else { return false }
        var copies = true
        SyntaxTree.walk(function, 0..<Int.max) { node, _ in
            let isPlain = node.type.wholeMatch(of: value) != nil
            if node.kind == "call_expr", !isPlain { copies = false }
            guard let (name, declaration) = node.reference, name != "self" else { return }
            if node.kind == "captured_value" {
                // A buffer that is captured from an outer closure may have been freed.
                if (node["decl"] as? SyntaxTree.Node)?["type_usr"] as? String == "$sSWD" { copies = false }
                return
            }
            // Any other declaration could run code that gets the buffer. Only local variables and properties of `self`
            // are allowed, and only with a plain type. A subscript takes arguments, so it is refused.
            let isLocalOrOfSelf = declaration.isEmpty || (node["base"] as? SyntaxTree.Node)?.reference?.name == "self"
            let isKnown = declarations.contains { declaration.hasPrefix("s:" + $0) }
            if !isKnown, !isLocalOrOfSelf || !isPlain || node.kind == "subscript_expr" { copies = false }
        }
        return copies
    }
}
