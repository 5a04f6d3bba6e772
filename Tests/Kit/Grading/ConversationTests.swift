import Foundation
import XCTest

@testable import Grading

/// Communication with a child process, including one that misbehaves.
final class ConversationTests: XCTestCase {
    private func talk(
        _ script: String, order: String = "", patience: Duration = .seconds(20), limit: Duration = .seconds(30)
    ) throws -> (Conversation.Transcript, lines: [String]) {
        var conversation = try Conversation(
            ["sh", "-c", script], environment: ["PATH": "/usr/bin:/bin"], order: Data(order.utf8))
        var lines: [String] = []
        var left = limit
        func spend(_ time: Duration) -> Bool {
            left -= time
            return left > .zero
        }
        let outcome = conversation.finish(patience: patience, isGivenUp: { false }, spend: spend) { data in
            lines.append(data.map { String(decoding: $0, as: UTF8.self) } ?? "too long")
            return true
        }
        return (outcome, lines)
    }

    func testChildReceivesInputAndItsOutputIsCaptured() throws {
        let order = String(repeating: "x", count: 500_000)
        let (outcome, lines) = try talk("wc -c <&3 >&4; echo out; echo err >&2", order: order)
        XCTAssertEqual(lines, ["500000"])
        XCTAssertEqual(outcome.ending, .status(0))
        XCTAssertEqual(outcome.errorOutput, "err\n")
        XCTAssertNil(outcome.reason)
    }

    func testExitStatusAndSignalAreReported() throws {
        XCTAssertEqual(try talk("exit 3").0.ending, .status(3))
        XCTAssertEqual(try talk("kill -SEGV $$").0.ending, .signal(SIGSEGV))
    }

    func testSilentChildIsKilled() throws {
        let (outcome, _) = try talk("trap '' TERM INT; echo one >&4; sleep 100", patience: .seconds(1))
        XCTAssertEqual(outcome.reason, .silent)
        XCTAssertEqual(outcome.ending, .signal(SIGKILL))
    }

    func testStoppedChildTimesOut() throws {
        XCTAssertEqual(try talk("kill -STOP $$", patience: .seconds(1)).0.reason, .silent)
    }

    func testOnlyAnOutsideKillCutsAChildOff() throws {
        XCTAssert(try talk("kill -KILL $$").0.isCutOff)
        XCTAssertFalse(try talk("kill -SEGV $$").0.isCutOff)
        XCTAssertFalse(try talk("sleep 100", patience: .seconds(1)).0.isCutOff)
    }

    func testSleepingChildUsesUpItsTime() throws {
        let (outcome, _) = try talk("while :; do echo line >&4; sleep 0.1; done", limit: .seconds(1))
        XCTAssertEqual(outcome.reason, .exhausted)
    }

    func testGrandchildHoldingPipesDoesNotBlockCompletion() throws {
        let (outcome, lines) = try talk("setsid sh -c 'sleep 100; echo late >&4' & echo done >&4")
        XCTAssertEqual(outcome.ending, .status(0))
        XCTAssertEqual(lines, ["done"])
        XCTAssertNil(outcome.reason)
    }

    func testEndlessOutputIsCutOff() throws {
        XCTAssertEqual(try talk("yes >&4").0.reason, .flooded)
        XCTAssertEqual(try talk("head -c 200000 /dev/zero >&4; echo >&4; echo after >&4").lines, ["too long", "after"])
        XCTAssertEqual(try talk("yes >&2", limit: .seconds(1)).0.reason, .exhausted)
    }

    func testChildMayCloseInputWithoutReading() throws {
        let (outcome, _) = try talk("exec 3<&-; sleep 1", order: String(repeating: "x", count: 500_000))
        XCTAssertEqual(outcome.ending, .status(0))
    }

    func testChildInheritsNoOtherFileDescriptors() throws {
        let mine = open("/dev/null", O_RDONLY)
        defer { close(mine) }
        // Descriptor 5 is the directory that ls is reading. A leaked pipe would also be listed.
        XCTAssertEqual(try talk("exec ls /proc/self/fd >&4").lines, ["0", "1", "2", "3", "4", "5"])
    }

    func testMissingProgramThrows() {
        XCTAssertThrowsError(try Conversation(["/no/such/program"], environment: [:], order: Data())) { error in
            XCTAssertTrue("\((error as? Problem)?.description ?? "")".contains("can't be started"))
        }
    }
}
