import Foundation
import XCTest

/// Provided files must have the same code in the skeleton and the reference solution. Only their comments may differ.
final class ProvidedCodeTests: XCTestCase {
    private struct Lab: Decodable {
        let provided: [String]?
    }

    private let root = URL(fileURLWithPath: #filePath).pathComponents.dropLast(4).joined(separator: "/")

    func testSkeletonMatchesReferenceInExactlyTheProvidedFiles() throws {
        let files = FileManager.default
        let labs = try files.contentsOfDirectory(atPath: "\(root)/Labs").filter { $0.contains(where: \.isNumber) }
        XCTAssertFalse(labs.isEmpty)
        for lab in labs {
            let manifest = try XCTUnwrap(files.contents(atPath: "\(root)/Sources/\(lab)/lab.json"))
            let same = try files.contentsOfDirectory(atPath: "\(root)/Labs/\(lab)").filter { name in
                code(of: "Labs/\(lab)/\(name)") == code(of: "Sources/\(lab)/Reference/\(name)")
            }
            XCTAssertEqual(
                same.sorted(), try JSONDecoder().decode(Lab.self, from: manifest).provided?.sorted() ?? [],
                "copy the reference's file to Labs/\(lab), or change 'provided' in its lab.json")
        }
    }

    private func code(of path: String) -> [String]? {
        (try? String(contentsOfFile: "\(root)/\(path)", encoding: .utf8))?.split(separator: "\n")
            .map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.hasPrefix("//") }
    }
}
