import Linearizability
import XCTest

extension ParsedHistory {
    init(text: String, _ configure: (inout ReadingOptions) throws -> Void = { _ in }) throws {
        var options = ReadingOptions()
        try configure(&options)
        try self.init(Array(text.utf8), options: options)
    }

    /// - Returns: nil if it is undecided.
    func isLinearizable() throws -> Bool? {
        switch try content.verdict(budget: 10_000_000) {
        case .linearizable: true
        case .notLinearizable: false
        case .undecided: nil
        }
    }

    /// Each operation as its model describes it.
    var descriptions: [String] {
        switch content {
        case .empty: []
        case .registers(let history, let model): history.map { model.describe($0.input, $0.output) }
        case .keyValue(let history): history.map { KeyValueModel().describe($0.input, $0.output) }
        case .versionedRegisters(let history): history.map { VersionedRegisterModel().describe($0.input, $0.output) }
        case .locks(let history): history.map { LockModel().describe($0.input, $0.output) }
        }
    }

    /// The call and the end of each operation.
    var intervals: [[Int?]] {
        switch content {
        case .empty: []
        case .registers(let history, _): history.map { [$0.call, $0.end] }
        case .keyValue(let history): history.map { [$0.call, $0.end] }
        case .versionedRegisters(let history): history.map { [$0.call, $0.end] }
        case .locks(let history): history.map { [$0.call, $0.end] }
        }
    }
}

func assertRefused(
    _ text: String, at expectedLine: Int, _ reason: String, file: StaticString = #filePath, line: UInt = #line,
    _ configure: (inout ReadingOptions) throws -> Void = { _ in }
) {
    XCTAssertThrowsError(try ParsedHistory(text: text, configure), reason, file: file, line: line) { error in
        let error = error as? HistoryFileError
        XCTAssertEqual(error?.line, expectedLine, reason, file: file, line: line)
        XCTAssertEqual(error?.reason.contains(reason), true, error?.reason ?? "", file: file, line: line)
    }
}
