// Stands in for what the harness uses of Apple's XCTest.
// swift-format-ignore-file: AlwaysUseLowerCamelCase, AllPublicDeclarationsHaveDocumentation

@_exported import Foundation
open class XCTest: NSObject { open var name: String { "" }; open var testRun: XCTestRun? { nil } }
open class XCTestRun: NSObject { open var hasBeenSkipped: Bool { false }; open var totalFailureCount: Int { 0 } }
open class XCTestSuite: XCTest {
    open class var `default`: XCTestSuite { fatalError() }; open var tests: [XCTest] { [] }
}
open class XCTestCase: XCTest {
    open func invokeTest() {}; open func record(_ issue: XCTIssue) {}
    public func addTeardownBlock(_ block: @escaping @Sendable () -> Void) {}
}
public class XCTSourceCodeLocation {
    public let fileURL: URL, lineNumber: Int; public init(filePath: String, lineNumber: Int) { fatalError() }
}
public class XCTSourceCodeContext {
    public let location: XCTSourceCodeLocation?; public init(location: XCTSourceCodeLocation?) { fatalError() }
}
public struct XCTIssue {
    public enum IssueType { case assertionFailure }
    public var compactDescription: String, sourceCodeContext: XCTSourceCodeContext
    public init(type: IssueType, compactDescription: String) { fatalError() }
}
public struct XCTSkip: Error {
    public init(_: @autoclosure () -> String? = nil, file: StaticString = #filePath, line: UInt = #line) {}
}
public protocol XCTestObservation: NSObjectProtocol {}
public class XCTestObservationCenter {
    public class var shared: XCTestObservationCenter { fatalError() };
    public func addTestObserver(_: any XCTestObservation) {}
}
public func XCTFail(_: String = "", file: StaticString = #filePath, line: UInt = #line) {}
