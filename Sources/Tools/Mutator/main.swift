// Finds the mutants of Swift files and writes a copy of the files that holds them all. `labs mutants` builds and runs
// it: it uses the compiler's own parser, which a program can load only if it is given the path.
//
//   mutator [--into FOLDER] [--without IDS] FOLDER...
//
// prints the mutants as JSON. With --into it writes for each FOLDER of a solution, such as Sources/Lab2Raft/Reference,
// the mutated copy FOLDER/Lab2Raft. IDS are the numbers of the mutants to leave out, as in 3,17.
//
//   mutator --edits FILE...
//
// prints a list of plain edits for each file, from which `labs checkoff` chooses.

import Foundation

func fail(_ message: String) -> Never {
    FileHandle.standardError.write(Data("error: \(message)\n".utf8))
    exit(2)
}

/// The code in each module that selects the active mutant and records which mutants are reached.
let activeMutant = """
    #if canImport(Glibc)
        import Glibc
    #else
        import Darwin
    #endif

    /// The number of the mutant that is active in this process; 0 for none.
    let activeMutant = getenv("LAB_MUTANT").flatMap { Int(String(cString: $0)) } ?? 0

    /// The address of the memory-mapped file LAB_REACHED, which has a byte for each mutant; 0 if there is none. It is
    /// an Int because the simulator would initialise a constant of another type again for each server.
    private let marks: Int = {
        guard let file = getenv("LAB_REACHED").map({ open($0, O_RDWR) }) else { return 0 }
        return Int(bitPattern: mmap(nil, Int(lseek(file, 0, SEEK_END)), PROT_WRITE, MAP_SHARED, file, 0))
    }()

    /// Whether this run records which mutants are reached.
    let isSurveyed = marks != 0

    func reach(_ mutant: Int) { UnsafeMutablePointer<UInt8>(bitPattern: marks)?[mutant] = 1 }

    func isActive(_ mutant: Int) -> Bool {
        if isSurveyed { reach(mutant) }
        return activeMutant == mutant
    }

    """

if CommandLine.arguments.dropFirst().first == "--edits" {
    do {
        let edits: [[PlainEdit]] = try CommandLine.arguments.dropFirst(2).map { path in
            let text: String = String(decoding: try Data(contentsOf: URL(fileURLWithPath: path)), as: UTF8.self)
            return PlainEdit.all(in: Source(name: path, text: text))
        }
        print(String(decoding: try JSONEncoder().encode(edits), as: UTF8.self))
        exit(0)
    } catch {
        fail("\(error)")
    }
}

var folders: [String] = []
var copy: String?
var dropped: Set<Int> = []
var words = CommandLine.arguments.dropFirst()
while let word = words.popFirst() {
    switch word {
    case "--into": copy = words.popFirst()
    case "--without": dropped = Set((words.popFirst() ?? "").split(separator: ",").compactMap { Int($0) })
    default: folders.append(word)
    }
}

do {
    var mutants: [Mutant] = []
    for folder in folders {
        let module = URL(fileURLWithPath: folder).lastPathComponent
        let names = try FileManager.default.contentsOfDirectory(atPath: folder).filter { $0.hasSuffix(".swift") }
        var files = ["ActiveMutant.swift": activeMutant]
        for name in names.sorted() {
            let text = try String(contentsOfFile: "\(folder)/\(name)", encoding: .utf8)
            var weaver = Weaver(Source(name: "\(module)/\(name)", text: text), first: mutants.count + 1)
            let unreachable = Set(weaver.mutants.map(\.id)).subtracting(weaver.reachable)
            files[name] = weaver.text(without: dropped.union(unreachable))
            mutants += weaver.mutants
        }
        guard let copy else { continue }
        let target = "\(copy)/\(module)"
        try FileManager.default.createDirectory(atPath: target, withIntermediateDirectories: true)
        for name in try FileManager.default.contentsOfDirectory(atPath: target) where files[name] == nil {
            try FileManager.default.removeItem(atPath: "\(target)/\(name)")
        }
        // A file that is the same as before keeps its date, so that it isn't compiled again.
        for (name, text) in files where (try? String(contentsOfFile: "\(target)/\(name)", encoding: .utf8)) != text {
            try text.write(toFile: "\(target)/\(name)", atomically: true, encoding: .utf8)
        }
    }
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    print(String(decoding: try encoder.encode(mutants), as: UTF8.self))
} catch {
    fail("\(error)")
}
