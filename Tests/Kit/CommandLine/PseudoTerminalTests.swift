import CommandCore
import XCTest

final class PseudoTerminalTests: XCTestCase {
    func testProgramSeesTerminalAndItsOutputIsPlainText() throws {
        let script =
            #"test -t 1 && printf '\033[2K\r[1/2] a\r\033[1;31merror: \033[0mb \033]8;;url\033\\c\033]8;;\033\\\n'"#
        XCTAssertEqual(try Shell.run(["sh", "-c", script], isOnTerminal: true).output, "\n[1/2] a\nerror: b c\n")
        XCTAssertEqual(try Shell.run(["sh", "-c", script]).status, 1)
    }

    func testLongOutputIsKeptWhole() throws {
        let output = try Shell.run(["seq", "30000"], isOnTerminal: true).output
        XCTAssertEqual(output.split(separator: "\n").map { Int($0) }, Array(1...30000))
    }
}
