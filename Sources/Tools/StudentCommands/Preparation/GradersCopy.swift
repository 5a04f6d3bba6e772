import Foundation

extension SwiftBuild {
    /// Copies the test program for this process, because any other command in the scratch path may replace it.
    ///
    /// The copy lies beside the folder of the products, so its path still shows the scratch path and the build system.
    /// It replaces an earlier copy from the same variables.
    /// - Returns: the path of the copy.
    func copyGradersForThisProcess() throws -> String {
        let files: FileManager = .default
        let parent: String = URL(fileURLWithPath: products).resolvingSymlinksInPath().deletingLastPathComponent().path
        for name in try files.contentsOfDirectory(atPath: parent) where Self.isCopyOfEndedProcess(name) {
            try? files.removeItem(atPath: "\(parent)/\(name)")
        }
        var variables: Fingerprint = Fingerprint()
        for (name, value) in environment.sorted(by: <) { variables.add(Data("\(name)=\(value)".utf8)) }
        let folder: String = "\(parent)/copy-\(getpid())-\(variables)"
        try? files.removeItem(atPath: folder)
        try files.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let copy: String = "\(folder)/\(URL(fileURLWithPath: graders).lastPathComponent)"
        try copyGraders(to: copy)
        try checkSolution(of: copy)
        return copy
    }

    /// SwiftPM's lock ends with the build, so another build may have replaced the program before it was copied.
    /// - Throws: `CommandError` with status 3 if the copy holds other code, or is incomplete. See WrongSolution.c.
    func checkSolution(of copy: String) throws {
        let variables: [String: String] = environment.merging(["QUORUM_CHECKS_SOLUTION": "1"]) { $1 }
        let status: Int32 = try Subprocess(.graders(copy), arguments: ["--list-tests"], environment: variables).wait()
        guard status != 0 else { return }
        let cause: String =
            status == EX_CONFIG
            ? "another command has replaced the test program"
            : "the test program ended with status \(status) before its first test, perhaps during another build"
        throw CommandError("\(cause). Try again.", status: 3)
    }

    private static func isCopyOfEndedProcess(_ name: String) -> Bool {
        let words: [Substring] = name.split(separator: "-")
        guard words.count > 1, words[0] == "copy", let process = pid_t(words[1]) else { return false }
        return kill(process, 0) != 0 && errno == ESRCH
    }
}
