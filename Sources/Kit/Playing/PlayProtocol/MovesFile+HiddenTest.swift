import Foundation
import KitSupport

extension MovesFile {
    /// The game as a hidden test.
    /// - Parameter name: the name of the test after `test`, such as `Figure8`.
    /// - Returns: the file's path within the kit, and its contents.
    /// - Throws: `Problem` for a name that Swift does not allow, and for a game that continues another test's run.
    package func hiddenTest(named name: String, points: Int = 5) throws -> (path: String, source: String) {
        guard start.test == nil else {
            throw Problem(
                """
                this game continues a test's run, which is different for every solution. To save a hidden test, \
                start a new cluster with 'labs play \(start.lab)'.
                """)
        }
        guard name.wholeMatch(of: /[A-Za-z][A-Za-z0-9]{0,59}/) != nil else {
            throw Problem("a test's name has up to 60 letters and digits, and begins with a letter.")
        }
        let name = name.prefix(1).uppercased() + name.dropFirst()
        let folder = start.lab + "Hidden" + name
        let servers = start.servers.map { "servers: \($0), " } ?? ""
        let source = """
            #if !LabPlay
            #error("SwiftPM has not noticed this new test yet. Run 'swift package purge-cache', and build again.")
            #else
            import LabPlay

            final class \(folder)Tests: LabTestCase {
                /// Makes the moves that were saved with `labs play`. No invariant may be violated, and the
                /// cluster must recover when the faults end.
                func test\(name)() {
                    play(
                        \(start.lab.debugDescription), \(servers)seed: \(start.seed), points: \(points),
                        moves: [
            \(moves.map { "                \($0.debugDescription),\n" }.joined())            ])
                }
            }
            #endif

            """
        return ("Tests/Hidden/\(folder)/\(folder)Tests.swift", source)
    }
}
