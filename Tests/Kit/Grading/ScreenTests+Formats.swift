import XCTest

extension ScreenTests {
    func testUnsafeFormatStringsAreFlagged() throws {
        let text = """
            import Foundation
            func a(_ n: Int) -> String { String(format: "%s", n) }
            func b(_ n: Int) -> String { String(format: "%5d %@", n, n) }
            func c(_ n: Int) -> String { .init(format: "%\\("s")", n) }
            func d(_ n: Int) { NSLog("%s", n) }
            func e(_ n: Int) { NSLog("server \\(n)") }
            func f(_ n: Int) -> String { String(format: "%05d %% %-8.2f %llx %+d|", n, 1.5, n, n) }
            func show(format: String, width: Int) { show(format: "%s", width: 3) }
            func show(format: String, _ width: Int) { show(format: "%s", 3) }
            func g(_ text: String) -> String { String(format: "%-8@|%3d", text, 3) }
            func h(_ n: Int) -> String { .localizedStringWithFormat("%s", n) + "".appendingFormat("%s", n) }
            func i(_ n: Int) -> String { let fill = String.init(format:arguments:); return fill("%s", [n]) }
            protocol Filled { static func localizedStringWithFormat(_ all: String, _ n: any CVarArg...) -> Self }
            func j() -> String { String(format: "%d%d%d", 1) }
            """
        XCTAssertEqual(
            try names(text),
            [
                "2 format", "3 format", "4 format", "5 format", "11 format", "12 format",
                "13 localizedStringWithFormat", "14 format",
            ])
    }

    /// Students who know Go debug with a `DPrintf` wrapper, so its format is checked at each call site.
    func testForwardedFormatStringsAreCheckedAtCallSites() throws {
        let text = """
            import Foundation
            func a(_ f: String, _ v: any CVarArg...) { print(String(format: f, arguments: v)) }
            func b(_ topic: String, _ f: String, _ v: CVarArg...) { print(topic + String(format: f, arguments: v)) }
            func c(_ n: Int) { a("%d of %.1f", n, 1.5); b("%s", "%d %@", n, "x") }
            func d(_ n: Int) { a("%s", n) }
            func e(_ n: Int) { b("%d", "%s", n) }
            func f(_ n: Int) { let all = a; all("%s", n) }
            func g(_ f: String, _ v: CVarArg...) { let f = "%s"; print(String(format: f, arguments: v)) }
            func h(_ f: String, _ v: CVarArg...) { for v in [v + v] { print(String(format: f, arguments: v)) } }
            func i(_ t: String, _ f: String, _ v: CVarArg...) { print(String(format: t, arguments: v) + f) }
            public func j(_ f: String, _ v: CVarArg...) { print(String(format: f, arguments: v)) }
            struct All { func k(_ f: String, _ v: CVarArg...) { print(String(format: f, arguments: v)) } }
            func l(@Other _ f: String, _ v: CVarArg...) { print(String(format: f, arguments: v)) }
            @propertyWrapper struct Other { var wrappedValue: String { "%s" }; init(wrappedValue: String) {} }
            """
        XCTAssertEqual(try names(text), Set((5...13).map { "\($0) format" }))
    }
}
