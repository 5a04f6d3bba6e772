/// One solution that holds many bugs, of which an environment variable selects one: mutant schemata.
package struct WovenSolution {
    /// The environment variable that selects a bug by number. If it is unset, the solution behaves like its base.
    package static let variable: String = "LAB_BUG"

    /// The files by path.
    package private(set) var texts: [String: String]

    private let bugs: [WovenBug]

    /// Begins a line that names the bugs to which the following lines belong.
    private static let mark: String = "// @bugs"
    /// Each hop to an actor is a step of the simulation, so a woven function must hop exactly as the plain one does.
    /// The compiler drops a hop if no memory is accessed before the next call of an async function. `isSelected` claims
    /// to access none, which removes the hop on entry, and each branch gets its own hop by awaiting `enterBranch`.
    ///
    /// The constant is an Int, so that the simulator has no reason to give each server its own static variables.
    private static let selector: String = """
        #if canImport(Glibc)
            import Glibc
        #else
            import Darwin
        #endif

        private let selectedBug: Int = getenv("\(variable)").flatMap { Int(String(cString: $0)) } ?? 0

        @_effects(readnone) func isSelected(bug: Int) -> Bool { selectedBug == bug }

        @concurrent func enterBranch() async {}

        """

    package init(_ bugs: [WovenBug], in base: WeavingBase) {
        texts = base.texts
        self.bugs = bugs
        for (path, outline) in base.outlines {
            let changes = bugs.flatMap { bug in (bug.changes[path] ?? []).map { (bug.number, $0) } }
            guard !changes.isEmpty else { continue }
            texts[path] = Self.text(of: outline.tokens, with: changes)
            texts["\(path.prefix { $0 != "/" })/SelectedBug.swift"] = Self.selector
        }
    }

    private static func text(of tokens: [SwiftToken], with changes: [(Int, WovenBug.Change)]) -> String {
        var additions: [Int: String] = [:]
        var branches: [Int: (original: SwiftDeclaration, hops: Bool, bodies: [(bug: Int, statements: String)])] = [:]
        for (bug, change) in changes {
            switch change {
            case .addition(let position, let source):
                additions[position, default: ""] += marking([bug]) + source + marking([])
            case .body(let original, let hops, let statements):
                branches[original.tokens.startIndex, default: (original, hops, [])].bodies.append((bug, statements))
            }
        }
        var text = ""
        var position = 0
        while position < tokens.count {
            text += additions[position, default: ""] + tokens[position].space
            guard let (original, hops, bodies) = branches[position] else {
                text += tokens[position].text
                position += 1
                continue
            }
            let entry = hops ? "await enterBranch()\n" : ""
            text += original.head.source + " {"
            // With `guard`, a body that fails to return is an error in that bug's own lines.
            for (bug, statements) in bodies {
                text += "\(marking([bug]))guard !isSelected(bug: \(bug)) else {\n\(entry)\(statements)\n}"
            }
            text += "\(marking(bodies.map(\.bug)))do {\n\(entry)\(original.statements)\n}\n}\(marking([]))"
            position = original.tokens.endIndex
        }
        return text + additions[position, default: ""] + "\n"
    }

    private static func marking(_ bugs: [Int]) -> String { "\n\(mark)\(bugs.map { " \($0)" }.joined())\n" }

    /// The bugs that may have caused the compiler's errors. It blames the bugs whose code contains an error, or failing
    /// that the bugs that change the affected files, or failing that all bugs.
    /// - Parameter output: lines such as `/kit/Lab2Raft/Raft.swift:12:5: error: ...`.
    package func culprits(in output: [String]) -> Set<Int> {
        let places = output.compactMap { line -> (path: String, line: Int)? in
            let parts = line.split(separator: ":", maxSplits: 4)
            guard parts.count == 5, parts[3] == " error", let number = Int(parts[1]) else { return nil }
            return texts.keys.first { parts[0].hasSuffix("/\($0)") }.map { ($0, number) }
        }
        let marked = Dictionary(grouping: places, by: \.path).flatMap { path, places in
            let lines = texts[path, default: ""].utf8.split(separator: 0x0a, omittingEmptySubsequences: false)
            return places.flatMap { place in
                let mark = lines.prefix(place.line).last { $0.starts(with: Self.mark.utf8) }
                return mark.map { Substring($0).split(separator: " ").compactMap { Int($0) } } ?? []
            }
        }
        let nearby = bugs.filter { bug in places.contains { bug.changes[$0.path]?.isEmpty == false } }
        return Set(!marked.isEmpty ? marked : (nearby.isEmpty ? bugs : nearby).map(\.number))
    }
}
