import CPlatform
import CStaticVariables

/// Gives each server its own static variables, which it loses when it crashes, as a real process would.
///
/// All servers of a run share one process, so a static variable would let them communicate without messages and persist
/// without a disk. Before a server's code runs, the variables are therefore overwritten with that server's values.
/// Clients and the test share one set of values, and each run starts with the initial ones.
final class StaticVariables {
    /// The values of all variables for one server.
    final class Values {
        fileprivate var bytes: [UInt8]

        fileprivate init(_ bytes: [UInt8]) { self.bytes = bytes }
    }

    /// The variables of all labs; nil if they are all constants, as in most solutions.
    nonisolated(unsafe) static let ofLabs = StaticVariables { module in
        // Matches Lab2Raft and MIT2KVServer, but not LabKit, MITKit or a lab's graders.
        module.dropFirst(3).first?.isNumber == true && !["Grading", "Rules", "Tests"].contains(where: module.hasSuffix)
    }

    private let regions: [UnsafeMutableRawBufferPointer]
    /// The variables' bytes when the process started.
    private let initial: [UInt8]
    /// The values that are loaded; nil for the initial ones.
    private var loaded: Values?

    /// - Parameter isWanted: whether the variables of a module count.
    /// - Returns: nil if all of them are constants.
    @_optimize(none)
    init?(where isWanted: (_ module: String) -> Bool) {
        let symbols = Symbol.table.symbols.filter { isWanted($0.module) }
        let setters = Set(symbols.lazy.filter(\.isSetter).map(\.name))
        let variables = symbols.filter { !$0.isSetter }
        // If any variable is mutable, swap all of them, because several can share one initializer.
        guard variables.contains(where: { !$0.isConstant(setters) }) else { return nil }
        regions = variables.map(\.region)
        initial = regions.flatMap { Array($0) }
    }

    func makeValues() -> Values { Values(initial) }

    /// Saves the previous server's values, and loads these.
    func load(_ values: Values) {
        guard values !== loaded else { return }
        if let loaded { read(into: &loaded.bytes) }
        loaded = values
        write(values.bytes)
    }

    /// Restores the initial values. Objects that the variables held are leaked, because their types are unknown here.
    func reset() {
        loaded = nil
        write(initial)
    }

    private func read(into bytes: inout [UInt8]) {
        bytes.withUnsafeMutableBytes { bytes in
            var start = 0
            for region in regions {
                bytes.baseAddress!.advanced(by: start).copyMemory(from: region.baseAddress!, byteCount: region.count)
                start += region.count
            }
        }
    }

    private func write(_ bytes: [UInt8]) {
        bytes.withUnsafeBytes { bytes in
            var start = 0
            for region in regions {
                region.baseAddress!.copyMemory(from: bytes.baseAddress!.advanced(by: start), byteCount: region.count)
                start += region.count
            }
        }
    }
}

extension Simulator {
    /// False if the symbol table, which locates the static variables, is missing. Always true in a portable build (such
    /// as on macOS), which does not try to separate them.
    package static var separatesStaticVariables: Bool { quorum_is_portable() || Symbol.table.isComplete }
}

/// A symbol of a global or static variable: its storage, the flag that it is initialised, or its setter.
private struct Symbol {
    /// The mangled name, such as `$s8Lab2Raft6TimingO9heartbeats8DurationVvpZ`.
    let name: String
    let region: UnsafeMutableRawBufferPointer

    /// The symbols of all modules whose names begin like a lab's, and whether all of them could be found.
    nonisolated(unsafe) static let table: (symbols: [Symbol], isComplete: Bool) = {
        var all: [Symbol] = []
        let isComplete = withUnsafeMutablePointer(to: &all) { all in
            quorum_visit_static_variables(
                { all, name, start, size in
                    let region = UnsafeMutableRawBufferPointer(start: start, count: size)
                    let name = String(Substring(String(cString: name!).utf8.prefix { $0 != UInt8(ascii: ".") }))
                    let symbol = Symbol(name: name, region: region)
                    all!.assumingMemoryBound(to: [Symbol].self).pointee.append(symbol)
                }, all)
        }
        return (all, isComplete)
    }()

    /// The module's name, which comes first, after its length.
    var module: String {
        let rest = name.dropFirst(2)
        let length = rest.prefix(while: \.isNumber)
        return String(rest.dropFirst(length.count).prefix(Int(length) ?? 0))
    }

    var isSetter: Bool { name.hasSuffix("vs") || name.hasSuffix("vsZ") }

    /// The mangled names of types that hold no mutable references: Int, Bool, Double, String, Duration and a range of
    /// Duration.
    private static let simpleTypes = ["Si", "Sb", "Sd", "SS", "s8DurationV", "SNys8DurationVG"]

    /// Whether the variable never changes after initialisation. A mangled name ends with the variable's type.
    @_optimize(none)
    func isConstant(_ setters: Set<String>) -> Bool {
        if name.hasSuffix("_Wz") { return true }
        // Only a static variable's name ends in Z. Assume that a global is mutable, as it never has a setter symbol.
        guard name.hasSuffix("Z") else { return false }
        let stem = name.dropLast(2)
        return Self.simpleTypes.contains { stem.hasSuffix($0 + "v") } && !setters.contains(stem + "sZ")
    }
}
