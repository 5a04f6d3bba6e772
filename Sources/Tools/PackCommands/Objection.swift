import Foundation
import Grading

/// Why a student should not submit an archive yet.
struct Objection {
    let text: String
    /// The exit status of `labs pack`.
    let status: Int32

    /// The check has found a fault.
    init(_ text: String) { (self.text, status) = (text, 1) }

    /// A check that has shown nothing does not pass, but its status tells it from a fault.
    /// - Parameter start: a sentence that the error's own text completes.
    init(unchecked start: String, because error: any Error) {
        (text, status) = ("\(start): \((error as? CommandError)?.message ?? error.localizedDescription)", 4)
    }

    /// Prints the reasons of a refusal.
    static func report(_ refusal: Refusal) -> Objection {
        for sentence in refusal.sentences { note("error: \(sentence.capped)") }
        return Objection("Grading would refuse it, and give 0 points.")
    }
}
