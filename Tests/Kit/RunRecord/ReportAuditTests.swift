import RunRecord
import XCTest

final class ReportAuditTests: XCTestCase {
    func testFalseStatementsAreFound() throws {
        let record = """
            {"t":0,"kind":"run","version":1}
            {"t":0,"kind":"send","on":"S0","to":"S2","id":1,"rpc":"A","body":1}
            {"t":0,"kind":"send","on":"S1","to":"S2","id":2,"rpc":"A","body":2}
            {"t":1000,"kind":"receive","on":"S2","id":1}
            {"t":1000,"kind":"receive","on":"S2","id":2}
            {"t":1000,"kind":"state","on":"S2","state":{"log":{"from":1,"terms":[0,1]},"snapshotIndex":2},"cause":3}
            """
        let statements = [
            ("S0: A(1)\n        => snapshotIndex 0 -> 2", 0), ("S1: A(2)\n        => snapshotIndex 0 -> 2", 1),
            ("S0: A(1) => appends entry 2", 1), ("S0: A(1)  (2 times since 0.000001 s)", 1), ("S3: A(1)", 1),
        ]
        for (text, faults) in statements {
            let audit = try ReportAudit(of: ["  > 0.000001 s  S2 receives from \(text)"], against: Array(record.utf8))
            XCTAssertEqual(audit.falseClaims.count, faults, text)
        }
    }
}
