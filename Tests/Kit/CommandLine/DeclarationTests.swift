import Foundation
import XCTest

@testable import CommandCore
@testable import CommandSupport

/// Checks that the declared options and environment variables match the ones that the source code reads.
final class DeclarationTests: XCTestCase {
    private func code(in folders: [String]) -> String {
        folders.flatMap { Kit.swiftSources(in: "\(repository)/\($0)") }.joined(separator: "\n")
            .replacingOccurrences(of: "arguments.page()", with: #"arguments.option("--html")"#)
    }

    /// The command-line options that the given source code parses.
    private func optionsRead(by code: String) throws -> Set<String> {
        let call = #"\b(?:options?|flag|choice|number|duration|secret)\(\s*"(--[a-z-]+)""#
        let text = NSString(string: code)
        let matches = try NSRegularExpression(pattern: call)
            .matches(in: code, range: NSRange(location: 0, length: text.length))
        return Set(matches.map { text.substring(with: $0.range(at: 1)) })
    }

    func testOptionScanIgnoresOtherStringLiterals() throws {
        let code = #"try arguments.option("--to"); arguments.flag("--quick"); run(["git", "--quiet"])"#
        XCTAssertEqual(try optionsRead(by: code), ["--to", "--quick"])
    }

    func testEachToolReadsExactlyItsDeclaredOptions() throws {
        // Some options of `labs play` are parsed in the student tool, which needs that code to replay saved moves.
        let start = code(in: ["Sources/Tools/StudentCommands/Play"])
        for tool in Set(Command.all.map(\.tool)) {
            let own = code(in: ["Sources/Tools/\(tool.rawValue.capitalized)Commands"])
            let source = tool == .play ? own + start : own
            let declared = Set(Command.all.filter { $0.tool == tool }.flatMap(\.options).map(\.name))
            let undeclared = try optionsRead(by: source).subtracting(declared.union(Command.common.map(\.name)))
                .subtracting(tool == .student ? ["--at", "--servers"] : [])
            XCTAssertEqual(undeclared, [], "the \(tool) tool reads options that are not declared")
            // `labs replay` derives these options from the cases of an enumeration, and the launcher reads the rest.
            let unread = declared.subtracting(["--trace", "--shiviz", "--perfetto", "--program", "--go", "--inspect"])
                .filter {
                    !source.contains("\"\($0)\"")
                }
            XCTAssertEqual(unread, [], "the \(tool) tool does not read these options")
        }
    }

    func testEveryDocumentedVariableIsRead() throws {
        let source = try code(in: ["Sources/Kit"]) + read("\(repository)/Package.swift")
        let names = Variable.all.map { String($0.example.prefix { $0 != "=" }) }
        XCTAssertEqual(names.filter { !source.contains("\"\($0)\"") }, [])
    }
}
