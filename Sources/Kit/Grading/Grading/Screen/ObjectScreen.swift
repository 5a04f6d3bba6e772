import Foundation

/// Checks the symbols and sections of a submission's object files. They show which system functions it can call and
/// which symbols it could replace, however the source disguises that.
struct ObjectScreen {
    /// A refused symbol or section, and the word by which to find its line in the source.
    struct Sighting: Hashable {
        let word: String
        let reason: String
        /// The refused symbol that the code refers to, if any.
        var symbol: String?
    }

    let labs: [String]

    /// - Throws: `Refusal` if the file cannot be read.
    func sightings(in object: String) throws -> Set<Sighting> {
        let symbols = try symbols(of: object)
        let demangled = try demangle(symbols.map(\.name).filter { $0.hasPrefix("$s") })
        var sightings = try sections(of: object)
        for symbol in symbols {
            let sighting =
                symbol.isDefined
                ? definition(symbol, demangled[symbol.name]) : reference(symbol.name, demangled[symbol.name])
            if let sighting { sightings.insert(sighting) }
        }
        return sightings
    }

    // MARK: - Symbols

    private struct Symbol {
        let name: String
        let isDefined: Bool
        /// A weak definition does not override a strong one.
        let isWeak: Bool
    }

    private func reference(_ name: String, _ demangled: String?) -> Sighting? {
        if let demangled {
            // Allow the labs' own symbols, even if one shares its name with a refused API such as `write(to:)`.
            if labs.contains(where: { name.hasPrefix("$s\($0.utf8.count)\($0)") }) { return nil }
            if labs.contains(where: { Self.isAdded(by: $0, demangled) }) { return nil }
            return ScreenPolicy.reason(ofSwift: demangled)
                .map { Sighting(word: $0.word, reason: $0.reason, symbol: name) }
        }
        return ScreenPolicy.reason(ofC: name).map { Sighting(word: name, reason: $0, symbol: name) }
    }

    /// Whether a symbol is a member or a conformance that a lab adds to a library's type. The object file that defines
    /// it is checked too.
    private static func isAdded(by lab: String, _ demangled: String) -> Bool {
        ["", "static "].contains { demangled.hasPrefix("\($0)(extension in \(lab)):") }
            || demangled.hasPrefix("protocol ") && demangled.hasSuffix(" in \(lab)")
    }

    private func definition(_ symbol: Symbol, _ demangled: String?) -> Sighting? {
        if let demangled {
            if symbol.isWeak || labs.contains(where: demangled.contains) { return nil }
            return Sighting(
                word: demangled, reason: "would replace a symbol of another module: remove its attribute")
        }
        let generatedPrefixes = [
            "got.", "__swift", "symbolic ", "associated ", "get_", "_swift", "default ", "flat ", "dynamic_cast_",
            "swift_willThrowTyped",
        ]
        if symbol.isWeak, generatedPrefixes.contains(where: symbol.name.hasPrefix) { return nil }
        return Sighting(
            word: symbol.name, reason: "is a global symbol, which could replace another: remove its attribute")
    }

    /// The symbols that the linker sees.
    private func symbols(of object: String) throws -> [Symbol] {
        // Each line has an address or spaces, a letter for the kind, and a name, which may contain spaces.
        let entry: Regex<(Substring, Substring, Substring)> = /^[0-9a-f ]{16} ([A-Za-z?-]) (.+)$/
        return try lines(["llvm-nm", "--extern-only", object], of: object).compactMap { line in
            guard let found = line.firstMatch(of: entry) else { return nil }
            let kind = String(found.output.1)
            return Symbol(
                name: String(found.output.2), isDefined: kind != "U" && kind != "w" && kind != "v",
                isWeak: ["V", "W", "u"].contains(kind))
        }
    }

    private func demangle(_ names: [String]) throws -> [String: String] {
        var result: [String: String] = [:]
        var rest = Set(names).sorted()[...]
        while !rest.isEmpty {
            let some = rest.prefix(400)
            rest = rest.dropFirst(some.count)
            let lines = try Tool.run(["swift-demangle", "--compact"] + some).output.split(separator: "\n")
            guard lines.count == some.count else {
                throw Refusal(nil, "the static check could not demangle the submission's symbols.")
            }
            for (name, line) in zip(some, lines) { result[name] = String(line) }
        }
        return result
    }

    // MARK: - Sections

    private func sections(of object: String) throws -> Set<Sighting> {
        let header: Regex<(Substring, Substring)> = /^\s*[0-9]+ (\S+)\s+[0-9a-f]{8}/
        let names = try lines(["llvm-objdump", "--section-headers", object], of: object).compactMap { line in
            line.firstMatch(of: header).map { String($0.output.1) }
        }
        return Set(
            names.compactMap { name in
                let relocated = String(name.trimmingPrefix(".rela"))
                if ScreenPolicy.startupSections.contains(where: relocated.hasPrefix) {
                    return Sighting(
                        word: relocated, reason: "is a section whose code runs before the graders: remove @section")
                }
                if ScreenPolicy.sections.contains(where: name.hasPrefix) { return nil }
                return Sighting(
                    word: name,
                    reason: "is a custom section, which could hold code that runs by itself: remove @section")
            })
    }

    private func lines(_ command: [String], of object: String) throws -> [Substring] {
        let shown = try Tool.run(command)
        guard shown.ending == .status(0) else {
            throw Refusal(nil, "the static check could not read an object file of the submission.")
        }
        return shown.output.split(separator: "\n")
    }
}
