import Linearizability
import XCTest

/// Keys and values are bytes, although Swift's strings are equal whenever they are canonically equivalent.
final class ByteComparisonTests: XCTestCase {
    private typealias Entry = ClientOperation<KeyValueModel.Input, KeyValueModel.Output>

    private let composed: String = "\u{e9}"
    private let decomposed: String = "e\u{301}"

    func testReadOfEquivalentUnicodeWithDifferentBytesIsAViolation() throws {
        let history = sequence((.put(key: "x", value: composed), .done), (.get(key: "x"), .value(decomposed)))
        let verdict = try check(history, KeyValueModel())
        XCTAssertTrue(Explanation(of: verdict, history, KeyValueModel()).words.contains("has different bytes"))
        XCTAssertFalse(try isLinearizable(sequence((.put(key: "x", value: "K"), .done), (get, .value("\u{212a}")))))
    }

    func testKeysWithDifferentBytesAreDistinct() throws {
        let keys = [composed, decomposed, "e⟨U+0301⟩", "K", "\u{212a}"]
        XCTAssertEqual(Set(keys.map { KeyValueModel().partition(of: .get(key: $0)) }).count, keys.count)
        XCTAssertEqual(KeyValueModel().partition(of: .get(key: composed)), composed)
        XCTAssertTrue(
            try isLinearizable(sequence((.put(key: composed, value: "a"), .done), (.get(key: decomposed), .value("")))))
    }

    func testAppendMayExtendAGraphemeCluster() throws {
        for (first, second) in [("e", "\u{301}"), ("\r", "\n")] {
            let history = sequence(
                (.append(key: "x", value: first), .done), (get, .value(first)),
                (.append(key: "x", value: second), .done), (get, .value(first + second)))
            XCTAssertTrue(try isLinearizable(history))
        }
    }

    /// Repeated values force the checker to search, and a get without a response forces it to use the model's own
    /// states.
    func testSearchDistinguishesUnicodeEquivalentStates() throws {
        let a = KeyValueModel.Input.put(key: "x", value: composed)
        let b = KeyValueModel.Input.put(key: "x", value: decomposed)
        for last: KeyValueModel.Output? in [.value(decomposed), nil] {
            for (value, expected) in [(decomposed, true), (composed, false)] {
                let history = sequence((a, .done), (a, .done), (b, .done), (get, .value(value)), (get, last))
                XCTAssertEqual(try isLinearizable(history), expected)
            }
        }
    }

    func testRegisterValuesInFilesAreComparedAsBytes() throws {
        let text = "0 :invoke :write \"\(composed)\"\n0 :ok :write nil\n0 :invoke :read nil\n0 :ok :read "
        XCTAssertEqual(try ParsedHistory(text: text + #""\u00e9""#).isLinearizable(), true)
        XCTAssertEqual(try ParsedHistory(text: text + "\"\(decomposed)\"").isLinearizable(), false)
    }

    private var get: KeyValueModel.Input { .get(key: "x") }

    private func sequence(_ steps: (KeyValueModel.Input, KeyValueModel.Output?)...) -> [Entry] {
        steps.enumerated().map { Entry(client: 0, input: $1.0, output: $1.1, call: 2 * $0, end: 2 * $0 + 1) }
    }

    private func isLinearizable(_ history: [Entry]) throws -> Bool {
        if case .linearizable = try check(history, KeyValueModel()) { true } else { false }
    }
}
