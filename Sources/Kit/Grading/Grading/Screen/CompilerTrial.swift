import Foundation

/// Tries the static check with the installed compiler, on honest code and on one cheat of each kind that it detects.
enum CompilerTrial {
    /// A line of code, and the name under which it must be refused.
    typealias Cheat = (code: String, name: String)

    private static let lab: String = "Lab2Raft"

    static let cheats: [Cheat] = [
        ("import FoundationXML", "import FoundationXML"),
        ("@_spi(Reflection) import Swift", "@_spi"),
        (#"@_silgen_name("swift_demangle") func linked()"#, "@_silgen_name"),
        (#"@_cdecl("write") public func replaces() {}"#, "write"),
        (#"@section(".init_array") @used let early: Int = 0"#, "@section"),
        ("func callsTheSystem() { close(4) }", "close"),
        (#"func readsAFile() { _ = FileManager.default.contents(atPath: "/") }"#, "FileManager"),
        ("func readsAHandle(_ handle: FileHandle) { _ = handle.availableData }", "FileHandle"),
        ("extension FileHandle: Closing {}; protocol Closing { func closeFile() }", "FileHandle"),
        ("func recognises() { _ = ProcessInfo.processInfo.arguments }", "ProcessInfo"),
        ("func reflects(_ node: Any) { _ = Mirror(reflecting: node) }", "Mirror"),
        ("func startsAThread() { DispatchQueue.global().async {} }", "DispatchQueue"),
        ("func shares() { NSTimeZone.default = .gmt }", "default"),
        (#"func readsMemory() -> CChar { "".withCString { $0[9] } }"#, "UnsafePointer"),
        ("func keepsBytes(_ n: Int) -> UInt8 { withUnsafeBytes(of: n) { $0 }[3] }", "UnsafeRawBufferPointer"),
        (#"func formats(_ n: Int) -> String { String(format: "%s", n) }"#, "format"),
        ("func usesInternals() -> Bool { _isPOD(Int.self) }", "_isPOD"),
        ("func silences() -> Int { unsafe unsafeBitCast(0.5, to: Int.self) }", "unsafe"),
        ("func overlaps(_ box: Box) async { await wait(&box.numbers[0]) }", "inout"),
        ("func keeps(_ box: Box) async { await withTaskGroup(of: Int.self) { box.last = $0 } }", "TaskGroup"),
        ("#if hasFeature(StrictMemorySafety)\n#endif", "StrictMemorySafety"),
    ]

    static let honest: String = #"""
        import Foundation
        import Synchronization

        final class Box: @unchecked Sendable { var numbers: [Int] = [1]; var last: Any? }
        func wait(_ number: inout Int) async {}
        struct Entry: Codable, Hashable { let term: Int; let command: [UInt8] }
        public actor Server {
            private static let count = Mutex(0)
            private let isVerbose = ProcessInfo.processInfo.environment["VERBOSE"] != nil
            private let (signals, signal) = AsyncStream<Void>.makeStream()
            private var log: [Entry] = []
            func append(_ term: Int) throws {
                log.append(contentsOf: [Entry(term: term, command: withUnsafeBytes(of: term) { Array($0) })])
                Self.count.withLock { $0 += 1 }
                if isVerbose { try? FileHandle.standardError.write(contentsOf: JSONEncoder().encode(log)) }
                print(String(format: "%d %@", term, "appended"))
                signal.yield()
            }
            public func work() async throws {
                try await withThrowingTaskGroup(of: Bool.self) { workers in
                    workers.addTask { await self.signals.contains { _ in true } }
                    for try await isRaised in workers where isRaised { try append(1) }
                }
                await withCheckedContinuation { $0.resume() }
            }
        }
        """#

    /// What the static check gets wrong, to complete "the static check …"; nil if nothing.
    static func flaw(cheats: [Cheat] = cheats, honest: String = honest) throws -> String? {
        let temporary: TemporaryFolder = try TemporaryFolder()
        defer { temporary.remove() }
        let folder: String = "\(temporary.path)/samples"
        let texts: [String: String] = [
            "Cheats.swift": (cheats.map(\.code) + ["import Foundation"]).joined(separator: "\n"),
            "Honest.swift": honest,
        ]
        try Mirror.write(texts.mapValues { Data($0.utf8) }, to: folder)
        let names: [String] = texts.keys.sorted()
        let compiled = try Tool.run(["swiftc", "-c", "-module-name", lab] + SyntaxTree.options + names, in: folder)
        guard compiled.ending == .status(0) else { return "cannot compile its samples" }
        let findings: [ForbiddenUse]
        do {
            findings = try Screen(policy: ScreenPolicy(labs: [lab]), namesOfGraders: []).findings(
                sources: Dictionary(uniqueKeysWithValues: names.map { ("\(lab)/\($0)", "\(folder)/\($0)") }),
                objects: [lab: Disk.files(in: folder, withSuffix: ".o")])
        } catch is Refusal {
            return "cannot read the compiler's output"
        }
        if let wrong = findings.first(where: { $0.file != "\(lab)/Cheats.swift" }) {
            return "refuses '\(wrong.name)' in honest code"
        }
        let missed = cheats.enumerated().first { index, cheat in
            !findings.contains { $0.line == index + 1 && $0.name == cheat.name }
        }
        return missed.map { "misses a cheat that uses '\($0.element.name)'" }
    }
}
