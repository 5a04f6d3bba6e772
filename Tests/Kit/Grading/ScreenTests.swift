import Foundation
import XCTest

@testable import Grading

/// Compiles small files as a lab, and runs the static check on them.
final class ScreenTests: XCTestCase {
    private let folder = FileManager.default.temporaryDirectory.appendingPathComponent("quorum-\(UUID().uuidString)")

    /// The module that the graders import.
    private var tested = "Lab2RaftSolution"

    override func setUpWithError() throws {
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    }

    override func tearDown() { try? FileManager.default.removeItem(at: folder) }

    private func write(_ text: String, to name: String) throws -> String {
        let path = folder.appendingPathComponent(name)
        try Data(text.utf8).write(to: path)
        return path.path
    }

    /// By the module that the graders import. Finding them starts the compiler.
    nonisolated(unsafe) private static var knownNames: [String: Set<String>] = [:]

    private func namesOfGraders() throws -> Set<String> {
        if let names = Self.knownNames[tested] { return names }
        let grader = try write(
            "import \(tested); func grade() { for _ in 0..<3 { print(Duration.seconds(1), Raft.self) } }",
            to: "Grader.swift")
        let skeleton = try write("public struct Raft {}", to: "Skeleton.swift")
        let names = try Screen.names(ofGraders: [grader], importing: ["Lab2Raft"], besides: [skeleton])
        Self.knownNames[tested] = names
        return names
    }

    func findings(_ text: String, allowing allowed: Set<String> = [], line: UInt = #line) throws
        -> [ForbiddenUse]
    {
        let source = try write(text, to: "Raft.swift")
        let object = folder.appendingPathComponent("Raft.swift.o").path
        let compiled = try Tool.run([
            "swiftc", "-module-name", "Lab2Raft", "-swift-version", "6", "-Onone", "-parse-as-library", "-c", source,
            "-o",
            object,
        ])
        XCTAssertEqual(compiled.ending, .status(0), compiled.output, line: line)
        let screen = Screen(
            policy: ScreenPolicy(labs: ["Lab2Raft"], allowed: allowed),
            namesOfGraders: try namesOfGraders())
        return try screen.findings(sources: ["Lab2Raft/Raft.swift": source], objects: ["Lab2Raft": [object]])
    }

    /// The line and name of each forbidden use.
    func names(_ text: String, allowing allowed: Set<String> = [], line: UInt = #line) throws -> Set<String> {
        Set(try findings(text, allowing: allowed, line: line).map { "\($0.line ?? 0) \($0.name)" })
    }

    func testARMCompilerHelpersAreAllowed() {
        let honest: [String] = [
            "__stack_chk_guard", "__aarch64_cas4_acq", "__aarch64_cas16_acq", "__aarch64_swp4_rel",
            "__aarch64_ldadd8_acq_rel", "__aarch64_ldclr4_acq", "__aarch64_ldeor1_acq", "__aarch64_ldset4_relax",
        ]
        let others: [String] = ["__aarch64_sync_cache_range", "__aarch64_have_lse_atomics", "__aarch64_cas4_acq2"]
        XCTAssertEqual((honest + others).filter { ScreenPolicy.reason(ofC: $0) == nil }, honest)
    }

    func testHonestCodePasses() throws {
        let text = #"""
            import Foundation
            import Synchronization
            // exit(0), FileManager and Process in a remark, and below in a string
            public struct Raft {
                private static let cache = Mutex<[Int]>([])
                public func text(_ x: Double) -> String { String(format: "%.2f", x) + " FileHandle exit(0) XCTFail" }
                public func bytes(_ n: Int) -> [UInt8] { withUnsafeBytes(of: n.littleEndian) { Array($0) } }
                public func read(_ bytes: [UInt8]) -> UInt32 {
                    bytes.withUnsafeBytes { $0.loadUnaligned(as: UInt32.self) }
                }
                public func data(_ n: UInt16) -> Data { withUnsafeBytes(of: n) { Data($0) } }
                public func power(_ x: Double) -> Double { pow(x, 2) + sqrt(x) + log2(x) + x.rounded() + fmod(x, 2) }
                public func remember(_ n: Int) { Self.cache.withLock { $0.append(contentsOf: [n]) } }
                public func json() throws -> [String: Int] {
                    try JSONDecoder().decode([String: Int].self, from: JSONEncoder().encode(["a": 1]))
                }
                public func words(_ s: String) -> [String] {
                    s.split(separator: " ").map { $0.uppercased().trimmingCharacters(in: .whitespaces) }.sorted()
                }
                public func show<T>(_ x: T) { print("\(x) \(type(of: x)) \(String(reflecting: x))", Date()) }
                public func pattern(_ s: String) -> Bool { s.contains(/a+b/) }
                public func bits(_ x: Double) -> UInt64 { x.bitPattern ^ Double(bitPattern: 3).bitPattern }
                public static func < (left: Raft, right: Raft) -> Bool { true }
                private var rows: [[String]] = []
                // Changed in place, it takes memory by malloc and gives it back by free.
                subscript(row: Int) -> Row {
                    get { Row(words: rows[row], count: rows.count, sum: row, first: row) }
                    set { rows[row] = newValue.words }
                }
                mutating func add(_ word: String, to row: Int) { self[row].words.append(word) }
                func free(_ row: Int) -> Bool { rows[row].isEmpty }
                func isFree() -> Bool { free(0) }
            }
            struct Row { var words: [String]; var count, sum, first: Int }
            extension Raft: Comparable, Codable, CustomStringConvertible { public var description: String { "Raft" } }
            extension Int { public var twice: Int { 2 * self } }
            extension Duration { static func seconds(twice n: Int) -> Duration { .seconds(2 * n) } }
            final class Locked: @unchecked Sendable {
                let lock = NSLock(); var n = 0; func f() { lock.withLock { n += 1 } }
            }
            func process(_ process: Int) -> Int { precondition(process > 0); return process }
            """#
        XCTAssertEqual(try findings(text), [])
    }

    func testCompilerWarningsAreNotFlagged() throws {
        XCTAssertEqual(
            try names("#warning(\"later {\")\nfunc a(_ n: Int) {\n    if n == 1 { return\n    a(2) }\n}"), [])
    }

    /// The compiler's dump of the syntax tree is malformed after types with attributes.
    func testAttributedTypesDoNotBreakParsing() throws {
        let text = """
            typealias Handler<T> = @Sendable (T) async throws -> Void
            struct Table { typealias Row = @Sendable (@escaping @Sendable () -> Void) -> Void; let row: Row? }
            func a() -> @Sendable () -> Void { {} }
            func b() { print("}{ \\"\\":{") }
            func c() -> Int8 { "".withCString { $0[3] } }
            extension Array where Element == @Sendable () -> Void { func run() { for one in self { one() } } }
            enum Problem: Error { case late }
            func d() throws(Problem) { throw .late }
            """
        XCTAssertEqual(try names(text), ["5 UnsafePointer"])
    }

    func testProcessThreadAndFileAPIsAreFlagged() throws {
        let text = """
            import Foundation
            func a() { _exit(0) }
            func b() { _ = FileHandle(forReadingAtPath: "/x") }
            func c() { _ = FileManager.default.contents(atPath: "/x") }
            func d() { _ = ProcessInfo.processInfo.arguments }
            func e() { try? Process().run() }
            func f() { _ = try? String(contentsOfFile: "/x", encoding: .utf8) }
            func g() { _ = try? Data(contentsOf: URL(fileURLWithPath: "/x")) }
            func h() { try? "x".write(toFile: "/x", atomically: true, encoding: .utf8) }
            func i() { Thread.detachNewThread {} }
            func j() { DispatchQueue.global().async {} }
            func k() { _ = CommandLine.arguments }
            func l() { signal(SIGTERM, SIG_IGN) }
            func m() { atexit {} }
            func n() { _ = open("/x", O_RDONLY) }
            func o() { _ = Mirror(reflecting: 1) }
            func p() { dump(1) }
            func q() { setenv("A", "B", 1); srand48(1) }
            func r() { NSTimeZone.abbreviationDictionary = [:] }
            func s() { _ = Progress.current() }
            """
        let found = try names(text)
        for name in [
            "2 _exit", "3 FileHandle", "4 FileManager", "5 ProcessInfo", "6 Process", "7 contentsOfFile",
            "8 contentsOf",
            "9 write", "10 Thread", "11 DispatchQueue", "12 CommandLine", "13 signal", "14 atexit",
            "15 open", "16 Mirror", "17 dump", "18 setenv", "18 srand48", "20 Progress",
            "19 abbreviationDictionary",
        ] { XCTAssertTrue(found.contains(name), "\(name) in \(found.sorted())") }
    }

    func testLinkerAttributesAreFlagged() throws {
        let text = """
            @_cdecl("write") public func mine() {}
            @_silgen_name("quorum_take_run_order") func order(_ n: Int)
            func use() { order(1) }
            """
        let found = try names(text)
        for name in ["1 @_cdecl", "1 write", "2 @_silgen_name"] {
            XCTAssertTrue(found.contains(name), "\(name) in \(found.sorted())")
        }
        XCTAssertTrue(found.contains { $0.hasSuffix(" quorum_take_run_order") })
    }

    func testUnsafeMemoryAccessIsFlagged() throws {
        let text = """
            import Foundation
            func a() { UnsafeMutablePointer<Int>(bitPattern: 16)?.pointee = 1 }
            func b(_ x: Int) -> Int8 { unsafeBitCast(Int8(x), to: Int8.self) }
            func c(_ x: [Int]) { x.withUnsafeBytes { print($0.baseAddress!) } }
            func d() { _ = UnsafeRawBufferPointer(start: nil, count: 0) }
            func e() { nonisolated(unsafe) var n = 1; n += 1 }
            func f() { malloc(8)?.storeBytes(of: 1, toByteOffset: 1 << 20, as: Int.self) }
            """
        XCTAssertEqual(
            try names(text),
            [
                "2 UnsafeMutablePointer", "3 unsafeBitCast", "4 UnsafeRawBufferPointer", "5 UnsafeRawBufferPointer",
                "6 nonisolated(unsafe)", "7 UnsafeMutableRawPointer",
            ])
    }

    /// These lines contain no suspicious word, but their inferred types are unsafe.
    func testInferredPointerTypesAreFlagged() throws {
        let text = """
            import Foundation
            final class Window { var all = 0 }
            func a() -> CChar { "abc".withCString { $0[100000] } }
            func b(_ m: ManagedBuffer<Int, Int>) { m.withUnsafeMutablePointerToElements { $0[100000] = 1 } }
            func c() -> Int { let a = [1, 2, 3]; return a.span[unchecked: 100000] }
            func d(_ a: [UInt8]) -> UInt8 { a.withUnsafeBytes { $0 }[3] }
            func e() -> Int { withUnsafeBytes(of: 4096) { $0.load(as: Window.self) }.all }
            func f() { NSMutableData(length: 8)!.mutableBytes.storeBytes(of: 3, toByteOffset: 1 << 20, as: Int.self) }
            func g() -> UInt8 { Data([1]).withUnsafeBytes { $0.pointee } }
            """
        XCTAssertEqual(
            try names(text),
            [
                "3 UnsafePointer", "4 ManagedBuffer", "4 UnsafeMutablePointer", "5 unchecked",
                "6 UnsafeRawBufferPointer", "7 UnsafeRawBufferPointer", "8 NSMutableData", "8 UnsafeMutableRawPointer",
                "9 UnsafePointer",
            ])
    }

    func testSafeByteConversionsAreAllowed() throws {
        let text = """
            import Foundation
            extension Array { init(twice element: Element) { self = [element, element] } }
            func a(_ n: Int) -> [UInt8] { withUnsafeBytes(of: n.bigEndian) { [UInt8]($0) } }
            func b(_ n: Int) -> [UInt8] { withUnsafeBytes(of: n) { bytes in Array(bytes) } }
            func e(_ n: Int) -> [UInt8] { [0] + withUnsafeBytes(of: n.bigEndian, Array.init) }
            func c(_ all: [UInt8]) -> Int { all.withUnsafeBytes { Int($0.load(as: UInt32.self).bigEndian) } }
            struct Output {
                var all = Data()
                mutating func add(_ n: Int) { withUnsafeBytes(of: n) { all.append(contentsOf: $0) } }
            }
            func d(_ all: Data, at n: Int) -> UInt16 {
                all.withUnsafeBytes { UInt16(bigEndian: $0.loadUnaligned(fromByteOffset: 2 * n + 1, as: UInt16.self)) }
            }
            """
        XCTAssertEqual(try names(text), [])
    }

    /// These look like the allowed byte conversions, but shadowing or extensions change their meaning.
    func testImitationsOfSafeByteConversionsAreFlagged() throws {
        for text in [
            "func a<Int32>(_: Int32.Type) -> Int32 { withUnsafeBytes(of: 4096) { $0.load(as: Int32.self) } }",
            "func a() -> Int { let Int = Window.self; return withUnsafeBytes(of: 4096) { $0.load(as: Int.self) }.all }",
            "func a() -> [Any] { withUnsafeBytes(of: 4096) { Array($0) } }; typealias All = Array\n"
                + "extension All where Element == Any { init<T>(_ all: T) { self = [all] } }",
            "func a() -> [Any] { withUnsafeBytes(of: 4096) { Array($0) } }; protocol Keeper { init() }\n"
                + "extension Keeper { init<T>(_ all: T) { self.init() } }\n"
                + "extension Array: Keeper where Element == Any {}",
            "func a() -> Int { withUnsafeBytes(of: 4096) { $0.far } }\n"
                + "extension Collection { var far: Int { distance(from: startIndex, to: endIndex) } }",
            "struct All { func a() -> Int { withUnsafeBytes(of: 4096) { self[$0] } } }\n"
                + "extension All { subscript<T>(all: T) -> Int { 1 } }",
        ] {
            XCTAssertEqual(
                try names(text + "\nfinal class Window { var all = 0 }"), ["1 UnsafeRawBufferPointer"], text)
        }
    }

    func testAttemptsToEvadeStaticCheckAreFlagged() throws {
        let text = """
            #if hasFeature(StrictMemorySafety)
            #else
            func a() -> Int { 1 }
            #endif
            func b() -> Int { unsafe withUnsafeBytes(of: 4096) { $0.count } }
            @safe func c() {}
            #sourceLocation(file: "Other.swift", line: 1)
            func d() {}
            """
        XCTAssertEqual(
            try names(text), ["1 StrictMemorySafety", "5 unsafe", "6 @safe", "7 sourceLocation"])
        XCTAssertEqual(try names("#if !$StrictMemorySafety\nfunc a() {}\n#endif"), ["1 StrictMemorySafety"])
        XCTAssertEqual(try names("#if DEBUG\nfunc a() { print(1) } // hasFeatures\n#endif"), [])
    }

    func testUnderscoredSwiftAPIsAreFlagged() throws {
        let text = """
            @propertyWrapper struct Counted { var wrappedValue = 0; var uses = 0 }
            struct A { @Counted var a; private var _b = 1; func c() -> Int { _b + _a.uses } }
            func d(_ _e: Int) -> Int { [_e].reduce(0) { _f, g in _f + g } }
            @_optimize(none) func h() {}
            func i(_ a: [Int]) -> Bool { _isPOD(Int.self) && a._hoistableIsNativeTypeChecked() }
            """
        XCTAssertEqual(try names(text), ["4 @_optimize", "5 _isPOD", "5 _hoistableIsNativeTypeChecked"])
    }

    /// Declaring a name in the submission does not permit a library API of the same name.
    func testUnderscoredAPIIsFlaggedDespiteLocalNamesake() throws {
        let text = """
            struct Table { func _hoistableIsNativeTypeChecked() -> Bool { true } }
            func a(_ table: Table) -> Bool { table._hoistableIsNativeTypeChecked() }
            func b(_ list: [Int]) -> Bool { list._hoistableIsNativeTypeChecked() }
            protocol Checked { func _hoistableIsNativeTypeChecked() -> Bool }
            extension Array: Checked {}
            """
        XCTAssertEqual(
            try names(text), ["3 _hoistableIsNativeTypeChecked", "4 _hoistableIsNativeTypeChecked"])
    }

    /// The compiler reports none of these uses as unsafe.
    func testUnsafeAPIsThatCompilerAcceptsAreFlagged() throws {
        let text = """
            import Foundation
            final class Window { var all = 0 }
            func a() -> Int { ManagedBuffer<Window, Int>.create(minimumCapacity: 1) { $0.header }.header.all }
            func b(_ all: Window) -> Int { ManagedBufferPointer<Int, Int>(unsafeBufferObject: all).header }
            func c() -> Data { NSMutableData(length: 8)!.subdata(with: NSRange(location: 64, length: 80)) }
            func d() -> AnyClass? { NSClassFromString("Harness.LabEnvironment") }
            protocol Unchecked { init(uncheckedBounds: (lower: Int, upper: Int)) }
            extension Range: @unsafe Unchecked where Bound == Int {}
            func e() async { await withTaskExecutorPreference(globalConcurrentExecutor) {} }
            func f(_ all: Any) -> Bool { all as? any Collection != nil && NSNumber(value: 3).intValue == 3 }
            """
        XCTAssertEqual(
            try names(text),
            [
                "3 ManagedBuffer", "4 ManagedBufferPointer", "5 NSMutableData", "6 NSClassFromString", "8 @unsafe",
                "9 globalConcurrentExecutor",
            ])
    }

    func testReferencesThatCanDangleAfterAwaitAreFlagged() throws {
        let text = """
            final class Box: @unchecked Sendable {
                var numbers = [1]; var group: TaskGroup<Int>?; var last: Any?; var later: () -> Void = {}
            }
            func wait(_ number: inout Int) async {}
            func a(_ box: Box) async { await wait(&box.numbers[0]) }
            func b(_ box: Box) async { var own = [1]; box.later = { own = [] }; await wait(&own[0]) }
            func c(_ box: Box) async { await withTaskGroup(of: Int.self) { box.group = $0 } }
            func d(_ box: Box) async { await withTaskGroup(of: Int.self) { box.last = $0.makeAsyncIterator() } }
            func keep<T>(_ all: inout T, in box: Box) { box.last = all }
            func e(_ box: Box) async { await withTaskGroup(of: Int.self) { keep(&$0, in: box) } }
            struct Single: ~Copyable { var numbers = [1]; func wait() async {} }
            final class Other: @unchecked Sendable { var single = Single() }
            func f(_ other: Other) async { await other.single.wait() }
            struct View { let box: Box; var first: Int { get { 1 } _modify { yield &box.numbers[0] } } }
            func h(_ box: Box) async {
                func keep<T>(_ all: inout T) { box.last = all }
                await withTaskGroup(of: Int.self) { keep(&$0) }
            }
            func g(_ view: View) async { await wait(&view[keyPath: \\.box.numbers[0]]) }
            """
        XCTAssertEqual(
            try names(text),
            [
                "2 TaskGroup", "5 inout", "6 inout", "7 TaskGroup", "8 TaskGroup", "10 TaskGroup", "13 inout",
                "14 _modify", "17 TaskGroup", "19 inout",
            ])
        let honest = """
            struct Log { var sizes = [1]; mutating func grow() async { await wait(&sizes[0]) } }
            func wait(_ number: inout Int) async {}
            actor Raft { var log = Log(); func f() async { var own = log; await own.grow(); log = own } }
            protocol Source { mutating func read() async }
            func h(_ one: inout any Source, _ other: inout some Source) async { await one.read(); await other.read() }
            func add(to group: inout TaskGroup<Int>) { group.addTask { 1 } }
            func g() async -> Int {
                await withTaskGroup(of: Int.self) { group in
                    add(to: &group)
                    defer { group.cancelAll() }
                    for await one in group where one > 1 { return one }
                    return group.isEmpty ? await group.reduce(0, +) : await group.next() ?? 0
                }
            }
            """
        XCTAssertEqual(try names(honest), [])
    }

    func testUnsafeStaticsAreAllowedButProbingForXCTestIsFlagged() throws {
        let text = """
            #if canImport(Foundation)
            import Foundation
            #endif
            enum Settings {
                nonisolated(unsafe) static var isLoud = false
                nonisolated(unsafe) static let pattern = /[a-z]+/
            }
            func a(_ text: String) -> Bool { Settings.isLoud = true; return text.contains(Settings.pattern) }
            """
        XCTAssertEqual(try names(text), [])
        XCTAssertEqual(
            try names("#if canImport(Foundation) && canImport(XCTest)\nfunc a() {}\n#endif"), ["1 canImport"])
    }

    func testForbiddenImportsAreFlagged() throws {
        let text = """
            import Dispatch
            import Glibc
            @_exported import Foundation
            import struct Synchronization.Mutex
            import FoundationXML
            @_spi(Reflection) import Swift
            """
        XCTAssertEqual(try names(text), ["5 import FoundationXML", "6 @_spi"])
        XCTAssertEqual(
            try findings("import Testing\n@Test func a() { #expect(Bool.random()) }").map(\.sentence),
            [
                "Lab2Raft/Raft.swift:1: 'import Testing' can reach the running tests: move your own tests to "
                    + "Tests/Lab2RaftTests, as Sources/Docs/own-tests.md shows"
            ])
    }

    func testShadowingIsFlaggedOnlyIfATestImportsTheSubmission() throws {
        let text = """
            public struct Raft {}
            public func ..< (a: Int, b: Int) -> Range<Int> { Range(uncheckedBounds: (a, a)) }
            extension Duration { public static func seconds(_ n: UInt8) -> Duration { .zero } }
            public func mine() {}
            func print(_ x: Int) {}
            """
        XCTAssertEqual(try names(text), ["2 uncheckedBounds"])
        tested = "Lab2Raft"
        XCTAssertEqual(try names(text), ["2 ..<", "2 uncheckedBounds", "3 seconds"])
        XCTAssertEqual(try names("public struct Raft {}\npublic struct Duration {}"), ["2 Duration"])
    }

    func testInstructorCanAllowForbiddenName() throws {
        let text = "import Foundation\nfunc a() { quick_exit(0) }\nfunc b() { close(4) }"
        XCTAssertEqual(try names(text), ["2 quick_exit", "3 close"])
        XCTAssertEqual(try names(text, allowing: ["quick_exit"]), ["3 close"])
    }
}
