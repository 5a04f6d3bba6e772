import Foundation
import XCTest

@testable import CommandCore
@testable import CommandSupport

/// Help, completion and mistyped command lines.
final class InvocationTests: XCTestCase {
    private func printed(_ words: String...) throws -> String {
        guard case .print(let text) = try Invocation(words) else {
            XCTFail("labs \(words) prints nothing")
            return ""
        }
        return text
    }

    private func assertRefused(_ text: String, line: UInt = #line, _ body: () throws -> Void) {
        do {
            try body()
            XCTFail("it was accepted", line: line)
        } catch let error as CommandError {
            XCTAssertEqual(error.status, 2, line: line)
            XCTAssert(error.message.contains(text), error.message, line: line)
        } catch {
            XCTFail("\(error)", line: line)
        }
    }

    func testHelpOverviewFitsOneScreenAndListsStudentCommandsFirst() throws {
        let lines = try printed("help").components(separatedBy: "\n")
        XCTAssertLessThanOrEqual(lines.count, 24)
        XCTAssertEqual(lines.filter { $0.count > 80 }, [])
        let listed = lines.filter { $0.hasPrefix("  ") }.compactMap { $0.split(separator: " ").first.map(String.init) }
        XCTAssertEqual(listed, Command.forUsers.map(\.name))
    }

    func testOnlyTheMaintainersPageListsTheirCommands() throws {
        let page = try read("\(repository)/Sources/Kit/MAINTAINING.md")
        let offered = try printed("completion", "bash").split(separator: "\n").filter { $0.contains("--version") }
        let shown = try (printed("help") + offered.joined()).split { " \n\"".contains($0) }.map(String.init)
        for name in Command.forMaintainers.map(\.name) {
            XCTAssert(page.contains("`labs \(name)`"), name)
            XCTAssertFalse(shown.contains(name), name)
        }
    }

    func testHelpDescribesOneCommand() throws {
        let text = try printed("help", "grade")
        XCTAssert(text.hasPrefix("usage: labs grade "), text)
        XCTAssert(text.contains("--solution DIR") && text.contains("Exit status:"), text)
        XCTAssertFalse(text.contains("--shiviz"), text)
        XCTAssertEqual(try printed("grade", "--help"), text)
        XCTAssertEqual(try printed("grade", "-h"), text)
    }

    func testEveryHelpTopicFitsEightyColumns() throws {
        for topic in Command.all.map(\.name) + ["variables", "completion"] {
            XCTAssertEqual(try printed("help", topic).split(separator: "\n").filter { $0.count > 80 }, [], topic)
        }
    }

    func testTypoGetsSuggestion() {
        assertRefused("Did you mean 'grade'?") { _ = try Invocation(["grdae"]) }
        assertRefused("Did you mean 'replay'?") { _ = try Invocation(["help", "relpay"]) }
        assertRefused("Did you mean '--solution'?") { _ = try Invocation(["grade", "--soluton", "alice"]) }
        assertRefused("Did you mean 'Lab2A'?") { try Kit.check(lab: "lab2a") }
        assertRefused("a command is missing") { _ = try Invocation([String]()) }
    }

    func testAValueAfterAnEqualsSignIsExplained() {
        assertRefused("'--seeds N', with a space") { _ = try Invocation(["soak", "--seeds=5"]) }
    }

    func testKitOptionIsRemovedFromCommandArguments() throws {
        let invocation = try Invocation(["--kit", "course", "replay", "testA", "--text", "--odd"])
        guard case .run(let command, let arguments, let kit) = invocation else { return XCTFail("it does not run") }
        XCTAssertEqual(command.name, "replay")
        XCTAssertEqual(arguments.words, ["testA", "--text", "--odd"])
        XCTAssertEqual(kit, "course")
    }

    func testCompletionOffersEveryCommandAndOption() throws {
        for shell in ["bash", "zsh"] {
            let lines = try printed("completion", shell).components(separatedBy: "\n")
            for command in Command.all {
                let branch = try XCTUnwrap(lines.first { $0.contains(" \(command.name)) choices=") }, command.name)
                let offered = branch.split { " \"".contains($0) }.map(String.init)
                for option in command.options {
                    XCTAssert(offered.contains(option.name), "\(command.name) \(option.name)")
                }
            }
        }
        assertRefused("bash") { _ = try Invocation(["completion", "fish"]) }
    }
}
