import CommandCore
import Foundation

/// The test program for solutions in other languages, which an installation holds ready.
enum ProgramTests {
    /// Tells the tool where an installation has the tests, and how the user starts `labs`.
    /// - Returns: whether the tests are built already.
    static func locate(for kit: String) -> Bool {
        let isInClone: Bool = (FileManager.default.currentDirectoryPath + "/").hasPrefix(kit + "/")
        if KitSearch.prefix != nil || !isInClone { setenv(TestedProgram.launcherVariable, CommandLine.arguments[0], 1) }
        guard let prefix = KitSearch.prefix, KitSearch.isOwn(kit) else { return false }
        let tests: String = "\(prefix)/libexec/quorum/program-tests"
        guard FileManager.default.isExecutableFile(atPath: tests) else { return false }
        setenv(LaunchVariable.programTests.rawValue, tests, 1)
        return true
    }
}
