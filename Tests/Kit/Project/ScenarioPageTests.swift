import Foundation
import XCTest

/// The tables of Sources/Docs/scenarios.md, and of each lab's SCENARIOS.md, are generated from the declarations that
/// the comment above each one names. With `WRITE=1`, this test updates them. Tests/Project/Instructors/hidden.sh runs
/// the pages' examples.
final class ScenarioPageTests: XCTestCase {
    private let sources = URL(fileURLWithPath: #filePath).pathComponents.dropLast(4).joined(separator: "/") + "/Sources"

    func testScenarioPageTablesMatchPublicDeclarations() throws {
        let declarations: [String: [PublicDeclaration]] = try Dictionary(grouping: declarations(), by: \.owner)
        let ofLabs = try FileManager.default.contentsOfDirectory(atPath: sources).map {
            "\(sources)/\($0)/SCENARIOS.md"
        }
        .filter(FileManager.default.fileExists)
        XCTAssertFalse(ofLabs.isEmpty)
        for path in ["\(sources)/Docs/scenarios.md"] + ofLabs { try check(path, against: declarations) }
    }

    private func check(_ path: String, against declarations: [String: [PublicDeclaration]]) throws {
        let page: String = try String(contentsOfFile: path, encoding: .utf8)
        let blocks: [String] = page.trimmingCharacters(in: .newlines).components(separatedBy: "\n\n")
        let current: [String] = blocks.map { block in
            guard let (marker, type, names) = block.prefixMatch(of: /<!-- calls (\w+): (.*) -->/)?.output else {
                return block
            }
            let rows: [String] = names.components(separatedBy: " ").flatMap { name -> [String] in
                let named: [PublicDeclaration] = declarations[String(type), default: []].filter { $0.isNamed(name) }
                XCTAssertFalse(named.isEmpty, "\(type).\(name) is not public")
                return named.map { "| `\($0.signature)` | \($0.explanation) |" }
            }
            return (["\(marker)", "| `\(type)` | |", "|---|---|"] + rows).joined(separator: "\n")
        }
        XCTAssertEqual(current.count { $0.hasPrefix("<!-- calls ") }, page.ranges(of: "<!-- calls ").count, path)
        if ProcessInfo.processInfo.environment["WRITE"] == "1" {
            return try (current.joined(separator: "\n\n") + "\n").write(toFile: path, atomically: true, encoding: .utf8)
        }
        XCTAssertEqual(current.filter { !blocks.contains($0) }, [], "run this test with WRITE=1 to update \(path)")
    }

    private func declarations() throws -> [PublicDeclaration] {
        let folders: [String] = ["Kit/Simulator/", "Kit/Testing/", "/Grading/", "/Contract/"]
        return try FileManager.default.subpathsOfDirectory(atPath: sources).sorted()
            .filter { $0.hasSuffix(".swift") && folders.contains(where: $0.contains) }
            .flatMap { PublicDeclaration.all(in: try String(contentsOfFile: "\(sources)/\($0)", encoding: .utf8)) }
    }
}
