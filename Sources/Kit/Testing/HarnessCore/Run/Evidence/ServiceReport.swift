// What the harness needs of the module Diagnosis. The harness does not import that module, so that a lab without
// clients, such as Lab 2, is built without it.

/// An observation that narrows down the cause, and what to check because of it.
package struct Clue: Codable, Sendable {
    package let fact, question: String

    package init(_ fact: String, _ question: String) {
        self.fact = fact
        self.question = question
    }
}

/// `RunHistory` documents the members.
package protocol ServiceHistory: AnyObject {
    init?(observing world: World, endingIn failure: LabFailure?, after duration: Double, narrowing earlier: Self?)

    var isCutShort: Bool { get }
    var lastReply: VirtualTime { get }
    var hasGaps: Bool { get }

    func addSamples(of second: Self)
}

/// `ServiceDiagnosis` documents the members.
package protocol ServiceReport: Codable, Sendable {
    associatedtype History: ServiceHistory

    init(of history: History, in cluster: AnyObject, tellsStory: Bool)

    var clues: [Clue] { get }
    var isWholeStory: Bool { get }
    var excerpt: String? { get }
    var gap: String? { get }

    func lines(width: Int, height: Int) -> [String]
}

/// `World` conforms in every program that links Diagnosis.
package protocol Diagnosable {
    static var reportType: any ServiceReport.Type { get }
}
