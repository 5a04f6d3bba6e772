/// Where and as whom a submitted program, or its build, is started. `labs grade` passes a program's confinement on to
/// the graders in the environment.
package struct Confinement: Sendable {
    private static let names: [String] = ["ROOT", "FOLDER", "USER", "PATH", "LANDLOCK", "READABLE"].map {
        "QUORUM_PROGRAM_" + $0
    }

    /// The program's root directory; empty if the machine has no namespaces.
    package let root: String
    /// Its working directory, within that root.
    package let folder: String
    /// 0 if the graders cannot change the user.
    package let user: UInt32
    /// The value of its variable `PATH`.
    package let path: String
    /// The version of Landlock that keeps it to `folder` and `readable`; 0 to use none.
    package var landlockVersion: Int32 = 0
    /// Files and folders, without line breaks in their paths.
    package var readable: [String] = []
    /// A build may start processes, and write in `folder`.
    package var isBuild: Bool = false

    package init(root: String, folder: String, user: UInt32, path: String) {
        self.root = root
        self.folder = folder
        self.user = user
        self.path = path
    }

    package init?(_ environment: [String: String]) {
        let values: [String] = Self.names.compactMap { environment[$0] }
        guard values.count == Self.names.count, let user = UInt32(values[2]), let version = Int32(values[4]) else {
            return nil
        }
        self.init(root: values[0], folder: values[1], user: user, path: values[3])
        landlockVersion = version
        readable = values[5].split(separator: "\n").map(String.init)
    }

    package var environment: [String: String] {
        let values: [String] = [root, folder, "\(user)", path, "\(landlockVersion)", readable.joined(separator: "\n")]
        return Dictionary(uniqueKeysWithValues: zip(Self.names, values))
    }

    /// All variables that the program gets. Without the seed, the order of Python's sets would differ in each process.
    /// Go would start threads for all of the machine's cores, in each of over a hundred processes.
    package var programEnvironment: [String: String] {
        ["PATH": path, "TZ": "UTC", "LANG": "C.UTF-8", "PYTHONHASHSEED": "0", "GOMAXPROCS": "1"]
    }
}
