/// Where and as whom the graders start a submitted program. `labs grade` passes it on in the environment.
package struct Confinement: Sendable {
    private static let names: [String] = ["QUORUM_PROGRAM_ROOT", "QUORUM_PROGRAM_FOLDER", "QUORUM_PROGRAM_USER"]
    private static let pathName: String = "QUORUM_PROGRAM_PATH"

    /// The program's root directory; empty if the machine has no namespaces.
    package let root: String
    /// Its working directory, within that root.
    package let folder: String
    /// 0 if the graders cannot change the user.
    package let user: UInt32
    /// The value of its variable `PATH`.
    package let path: String

    package init(root: String, folder: String, user: UInt32, path: String) {
        self.root = root
        self.folder = folder
        self.user = user
        self.path = path
    }

    package init?(_ environment: [String: String]) {
        let values: [String] = Self.names.compactMap { environment[$0] }
        guard values.count == 3, let user = UInt32(values[2]), let path = environment[Self.pathName] else { return nil }
        self.init(root: values[0], folder: values[1], user: user, path: path)
    }

    package var environment: [String: String] {
        Dictionary(uniqueKeysWithValues: zip(Self.names + [Self.pathName], [root, folder, "\(user)", path]))
    }
}
