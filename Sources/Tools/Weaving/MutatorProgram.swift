import Foundation

/// Compiles `Tools/Mutator`. It uses the toolchain's SwiftSyntax, which a manifest cannot name.
package enum MutatorProgram {
    package static let sources: String = Kit.path("Sources/Tools/Mutator")

    private struct TargetInfo: Decodable {
        struct Paths: Decodable { let runtimeResourcePath: String }
        let paths: Paths
    }

    /// Does nothing if the program is up to date.
    package static func build(at program: String) throws {
        let files: FileManager = .default
        let paths: [String] = try files.contentsOfDirectory(atPath: sources).sorted().map { "\(sources)/\($0)" }
        try files.createDirectory(
            at: URL(fileURLWithPath: program).deletingLastPathComponent(), withIntermediateDirectories: true)
        guard try paths.contains(where: { try !Folder.isNewer(program, than: $0) }) else { return }
        note("building the mutator")
        let info: String = try Shell.run(["swiftc", "-print-target-info"]).output
        guard let target = try? JSONDecoder().decode(TargetInfo.self, from: Data(info.utf8)) else {
            throw CommandError("swiftc did not report the path of its libraries: \(info)")
        }
        let host: String = target.paths.runtimeResourcePath + "/host"
        let libraries: [String] = ["SwiftSyntax", "SwiftParser", "SwiftOperators"].map { "-l\($0)" }
        let (status, output) = try Shell.run(
            ["swiftc", "-wmo", "-swift-version", "6", "-I", host, "-L", host, "-Xlinker", "-rpath", "-Xlinker", host]
                + libraries + paths + ["-o", program])
        guard status == 0 else { throw CommandError("\(sources) does not compile:\n\(output)") }
    }
}
