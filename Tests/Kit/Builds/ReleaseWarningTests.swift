import XCTest

@testable import CourseCommands

final class ReleaseWarningTests: XCTestCase {
    func testCompilerWarningIsShownOnceAndDoesNotFailRelease() {
        let warning = "/r/Call.swift:29:26: warning: 'withUnsafeContinuation(isolation:_:)' is deprecated"
        let output = [
            warning, "   | `- warning: deprecated", warning, "warning: '--build-system native' is deprecated",
        ]
        let proof = ReleaseProof(claim: "it builds", problems: [], notes: ReleaseProof.notes(onWarningsIn: output))
        XCTAssertEqual(
            proof.text, "ok: it builds\nnote: the compiler gives 1 warning, which students will see too\n    \(warning)"
        )
        XCTAssertEqual(ReleaseProof.notes(onWarningsIn: ["Build complete!"]), [])
    }
}
