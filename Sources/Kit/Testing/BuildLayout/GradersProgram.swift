import Foundation
import KitSupport

/// One program with all graders of a build. `PROGRAM --list-tests` lists them, and `PROGRAM A.B/c,D.E/f` runs some.
///
/// The native build system makes it on Linux. swiftbuild makes a library and a runner for each test target, so their
/// object files are linked once more, into a file that can be copied and sandboxed. On macOS, it is a `BundleScript`.
package struct GradersProgram {
    /// Runs a program, and returns all that it printed. It throws if the program fails.
    package typealias Run = (_ words: [String]) throws -> String

    private let package: String
    private let layout: BuildLayout
    private let isRelease: Bool
    /// The name that Package.swift gives the package.
    private let name: String

    package init(package: String, layout: BuildLayout, isRelease: Bool = false, name: String = "Quorum") {
        self.package = package
        self.layout = layout
        self.isRelease = isRelease
        self.name = name
    }

    package var path: String { script?.path ?? "\(products)/\(name)PackageTests.xctest" }

    private var products: String { layout.products(isRelease: isRelease) }
    private var script: BundleScript? { BundleScript(in: products) }
    /// The folder of the entry point and of the list of object files.
    private var entry: String { "\(products)/QuorumEntry" }

    /// Makes the program after `swift build --build-tests`, unless it is up to date.
    /// - Parameter run: must set the same environment variables as the build.
    package func make(run: Run) throws {
        if let script {
            let list = ["swift", "test", "list", "--skip-build", "--package-path", package] + layout.options
            return try script.write(tests: Self.tests(in: run(list + (isRelease ? ["-c", "release"] : []))))
        }
        guard layout.system == .swiftbuild else { return }
        // Ask SwiftPM for the targets, because the products folder may hold stale runners from another LAB_ONLY.
        let targets = try Self.testTargets(
            in: run(["swift", "package", "--package-path", package, "--scratch-path", layout.scratch, "dump-package"]))
        let objects = Data(try objectFiles(of: targets).joined(separator: "\n").utf8)
        let isCurrent = targets.allSatisfy { Self.date(of: "\(products)/\($0).so") ?? .distantFuture < date }
        if isCurrent, FileManager.default.contents(atPath: "\(entry)/objects") == objects { return }
        try? FileManager.default.removeItem(atPath: path)
        try compileEntryPoint(for: targets, run: run)
        try objects.write(to: URL(fileURLWithPath: "\(entry)/objects"))
        _ = try run(linkCommand)
    }

    /// Links the tests of the last `make` with another build of the labs. Unlike `make`, it runs none of their code.
    package var linkCommand: [String] {
        ["swiftc", "\(entry)/main.o", "@\(entry)/objects", "-Xlinker", "--gc-sections", "-o", path]
    }

    /// Copies the program, so that it outlasts the next build.
    package func copy(to destination: String) throws {
        try script?.copyBundles(to: URL(fileURLWithPath: destination).deletingLastPathComponent().path)
        try FileManager.default.copyItem(atPath: path, toPath: destination)
    }

    // MARK: - Linking

    private var date: Date { Self.date(of: path) ?? .distantPast }

    private static func date(of file: String) -> Date? {
        (try? FileManager.default.attributesOfItem(atPath: file))?[.modificationDate] as? Date
    }

    private static func tests(in listing: String) -> [String] {
        listing.components(separatedBy: "\n").filter { $0.wholeMatch(of: /\w+\.[\w.]+\/\w+/) != nil }
    }

    private static func testTargets(in dump: String) throws -> [String] {
        struct Package: Decodable {
            struct Target: Decodable { let name, type: String }
            let targets: [Target]
        }
        // SwiftPM may print warnings around the JSON.
        let lines = dump.components(separatedBy: "\n").drop { $0 != "{" }.prefix { $0 != "}" }
        let package = try JSONDecoder().decode(Package.self, from: Data((lines.joined() + "}").utf8))
        return package.targets.filter { $0.type == "test" }.map(\.name).sorted()
    }

    /// Everything that swiftbuild linked into the targets' libraries, each file once.
    private func objectFiles(of targets: [String]) throws -> [String] {
        let lines = try targets.flatMap { target -> [String] in
            let folder = layout.objects(of: target, isRelease: isRelease)
            let names = (try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? []
            guard let list = names.first(where: { $0.hasSuffix(".LinkFileList") }) else {
                throw Problem("SwiftPM left no list of object files in \(folder). Use Swift 6.3.1.")
            }
            return try String(contentsOfFile: "\(folder)/\(list)", encoding: .utf8).components(separatedBy: "\n")
        }
        return Set(lines).subtracting([""]).sorted()
    }

    private func compileEntryPoint(for targets: [String], run: Run) throws {
        var files = ["main.swift": Self.main(calling: targets), "module.modulemap": moduleMap]
        for target in targets {
            let tests = Self.tests(in: try run(["\(products)/\(target)-test-runner", "--list-tests"]))
            files["\(target).swift"] = Self.function(listing: tests, of: target)
        }
        try FileManager.default.createDirectory(atPath: entry, withIntermediateDirectories: true)
        for (name, text) in files { try Data(text.utf8).write(to: URL(fileURLWithPath: "\(entry)/\(name)")) }
        let options = ["-c", "-wmo", "-suppress-warnings", "-module-name", "QuorumEntry", "-I", products, "-I", entry]
        let sources = files.keys.filter { $0.hasSuffix(".swift") }.sorted().map { "\(entry)/\($0)" }
        let cache = ["-module-cache-path", "\(layout.scratch)/out/ModuleCache.noindex"]
        _ = try run(["swiftc"] + options + cache + sources + ["-o", "\(entry)/main.o"])
    }

    /// Declares the kit's C modules, which the test targets import indirectly.
    private var moduleMap: String {
        let kit = URL(fileURLWithPath: package).appendingPathComponent("Sources/Kit").path
        return (FileManager.default.subpaths(atPath: kit) ?? []).sorted().filter { $0.hasSuffix(".h") }
            .map { (name: URL(fileURLWithPath: $0).deletingPathExtension().lastPathComponent, header: "\(kit)/\($0)") }
            .filter { $0.header.hasSuffix("/\($0.name)/include/\($0.name).h") }
            .map { "module \($0.name) { header \($0.header.debugDescription) export * }\n" }.joined()
    }

    private static func main(calling targets: [String]) -> String {
        """
        import XCTest
        typealias Test<Case> = (Case) -> () throws -> Void
        func entry<Case: XCTestCase>(_ test: @escaping Test<Case>) -> Test<Case> { test }
        func entry<Case: XCTestCase>(_ test: @escaping (Case) -> () async throws -> Void) -> Test<Case> {
            asyncTest(test)
        }
        var all: [XCTestCaseEntry] = []
        \(targets.map { "all += testsOf\($0)()" }.joined(separator: "\n"))
        XCTMain(all) as Never
        """
    }

    private static func function(listing tests: [String], of target: String) -> String {
        let names = tests.map { $0.dropFirst(target.count + 1).components(separatedBy: "/") }
        let cases = Dictionary(grouping: names) { $0[0] }.sorted { $0.key < $1.key }.map { type, names in
            "do {\nvar tests: [(String, Test<\(type)>)] = []\n"
                + names.map { "tests.append((\"\($0[1])\", entry(\(type).\($0[1]))))\n" }.joined()
                + "all.append(testCase(tests))\n}\n"
        }
        return "import XCTest\n@testable import \(target)\nfunc testsOf\(target)() -> [XCTestCaseEntry] {\n"
            + "var all: [XCTestCaseEntry] = []\n\(cases.joined())return all\n}\n"
    }
}
