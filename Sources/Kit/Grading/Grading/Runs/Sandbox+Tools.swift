import Foundation

extension Sandbox {
    /// Runs a program of the kit that reads submitted source, confined like a build.
    /// - Returns: its output; nil unless it succeeded.
    package func output(ofTool command: [String], isGivenUp: () -> Bool) throws -> String? {
        let ran: Tool.Output = try Tool.run(words(building: command, seconds: 60), isGivenUp: isGivenUp)
        return ran.ending == .status(0) ? ran.output : nil
    }
}
