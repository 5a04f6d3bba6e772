import Foundation

/// Runs instead of a test when `labs play` has started the graders.
package protocol PlayHook: Sendable {
    /// Answers requests until standard input is closed.
    static func serve(rubric: Rubric, series: (Judge) -> Series)
}

/// Nil except under `labs play`. The class is looked up by name, because most graders are built without it.
let playHost: (any PlayHook.Type)? =
    ProcessInfo.processInfo.environment["LAB_PLAYING"] == "1"
    ? NSClassFromString("Play.PlayHost") as? any PlayHook.Type : nil

extension RunResult {
    /// The report of a failed run without the commands that repeat it, which do not apply to a player's run.
    package func reportOfPlay(named name: String) -> String {
        var result = self
        result.beginning = nil
        return Report.failed([result], first: result, test: name, causes: causes(), hasCommands: false)
    }
}
