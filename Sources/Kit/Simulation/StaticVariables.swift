import CStaticVariables

/// The static variables of lab code: each server has its own, as a process on a machine of its own has, and loses them
/// when it crashes.
///
/// All servers of a run live in one process. What one of them writes into a static variable all others would read,
/// without a message, and its next life would find it, without a disk. So before another server's code runs, these
/// variables are filled with what that server left in them. Clients and the test share theirs, and each run begins with
/// what the process began with.
final class StaticVariables {
    /// What they hold for one server.
    final class Values {
        fileprivate var bytes: [UInt8]

        fileprivate init(_ bytes: [UInt8]) { self.bytes = bytes }
    }

    /// Those of all labs; nil if they are constants, as in most labs: then nothing must be done.
    nonisolated(unsafe) static let ofLabs = StaticVariables { module in
        // As Lab2Raft is called, and neither LabKit nor the graders of a lab.
        module.dropFirst(3).first?.isNumber == true && !["Grading", "Rules", "Tests"].contains(where: module.hasSuffix)
    }

    private let places: [UnsafeMutableRawBufferPointer]
    /// What they held when the process began.
    private let first: [UInt8]
    /// Whose values are in them now; nil for what the process began with.
    private var present: Values?

    /// - Parameter isWanted: whether the variables of a module count.
    /// - Returns: nil if all of them are constants.
    init?(where isWanted: (_ module: String) -> Bool) {
        let symbols = Symbol.table.symbols.filter { isWanted($0.module) }
        let setters = Set(symbols.lazy.filter(\.isSetter).map(\.name))
        let variables = symbols.filter { !$0.isSetter }
        // If one can change, all count: an initializer may be for several.
        guard variables.contains(where: { !$0.isConstant(setters) }) else { return nil }
        places = variables.map(\.place)
        first = places.flatMap { Array($0) }
    }

    /// What a new server has.
    func makeValues() -> Values { Values(first) }

    /// Puts a server's values into the variables, and keeps those of the server before.
    func load(_ values: Values) {
        guard values !== present else { return }
        if let present { read(into: &present.bytes) }
        present = values
        write(values.bytes)
    }

    /// The run is over. Objects that the variables held stay in memory: their types aren't known here.
    func reset() {
        present = nil
        write(first)
    }

    private func read(into bytes: inout [UInt8]) {
        bytes.withUnsafeMutableBytes { bytes in
            var start = 0
            for place in places {
                bytes.baseAddress!.advanced(by: start).copyMemory(from: place.baseAddress!, byteCount: place.count)
                start += place.count
            }
        }
    }

    private func write(_ bytes: [UInt8]) {
        bytes.withUnsafeBytes { bytes in
            var start = 0
            for place in places {
                place.baseAddress!.copyMemory(from: bytes.baseAddress!.advanced(by: start), byteCount: place.count)
                start += place.count
            }
        }
    }
}

extension Simulator {
    /// Whether each server gets its own static variables. That takes the program's symbol table.
    package static var separatesStaticVariables: Bool { Symbol.table.isComplete }
}

/// What the program has of a variable outside of functions and objects: itself, the mark that it has its first value,
/// or its setter.
private struct Symbol {
    /// What the linker calls it, such as `$s8Lab2Raft6TimingO9heartbeats8DurationVvpZ`.
    let name: String
    let place: UnsafeMutableRawBufferPointer

    /// The symbols of all modules whose names begin like a lab's, and whether all of them could be found.
    nonisolated(unsafe) static let table: (symbols: [Symbol], isComplete: Bool) = {
        var all: [Symbol] = []
        let isComplete = withUnsafeMutablePointer(to: &all) { all in
            quorum_visit_static_variables(
                "Lab",
                { all, name, start, size in
                    let place = UnsafeMutableRawBufferPointer(start: start, count: size)
                    let name = String(Substring(String(cString: name!).utf8.prefix { $0 != UInt8(ascii: ".") }))
                    let symbol = Symbol(name: name, place: place)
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

    /// Types whose values hold nothing that could change, as they are mangled: Int, Bool, Double, String, Duration, and
    /// a range of these.
    private static let simpleTypes = ["Si", "Sb", "Sd", "SS", "s8DurationV", "SNys8DurationVG"]

    /// Whether it keeps its first value. The type stands at the end of a name.
    func isConstant(_ setters: Set<String>) -> Bool {
        if name.hasSuffix("_Wz") { return true }
        let (stem, ending) = name.hasSuffix("Z") ? (name.dropLast(2), "sZ") : (name.dropLast(), "s")
        return Self.simpleTypes.contains { stem.hasSuffix($0 + "v") } && !setters.contains(stem + ending)
    }
}
