/// Code that the static check refuses, because no lab needs it and a cheat could use it.
package struct ForbiddenUse: Hashable, Sendable {
    /// The file, such as `Lab2Raft/Raft.swift`.
    package let file: String
    package let line: Int?
    /// The name in the source. An instructor passes it to `--allow`.
    package let name: String
    /// Why it is refused, and what to do instead.
    package let reason: String

    package var sentence: String {
        "\(file)\(line.map { ":\($0)" } ?? ""): '\(name)' \(reason)".capped
    }
}
