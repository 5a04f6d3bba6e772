import Foundation

/// The root directory of a program and of its build: the system's programs and libraries, the toolchain, and the
/// submission. On the disk it has only the empty places on which the sandbox mounts those. Without namespaces, Landlock
/// allows the same files where they are.
package struct ProgramRoot: Sendable {
    /// Its place in the graders' root.
    static let name: String = "/programs"
    /// Where the folder of the build appears.
    static let build: String = "/build"

    /// Carries out triples of a source, a target and a mode, and then runs the remaining arguments. An empty source
    /// hides the target.
    private static let script: String = """
        root=$1; shift
        mount --bind "$root" "$root"
        while [ "$1" != -- ]; do
            case $1 in
            '') if [ -d "$root$2" ]; then mount -t tmpfs -o ro none "$root$2"
                else mount --bind /dev/null "$root$2"; fi ;;
            proc) mount -t proc -o nosuid,nodev,noexec proc "$root$2" ;;
            *) mount --rbind "$1" "$root$2" && mount -o "remount,bind,$3" "$root$2" ;;
            esac
            shift 3
        done
        shift
        mount -o remount,bind,ro "$root"
        "$@"
        """
    private static let system: [String] = ["/bin", "/etc", "/lib", "/lib32", "/lib64", "/sbin", "/usr"]
    private static let devices: [String] = ["/dev/null", "/dev/urandom"]

    let path: String
    /// What Landlock allows besides the submission.
    let readable: [String]
    private let shown: [String]
    private let hidden: [String]

    /// - Parameters:
    ///   - graders: the graders' root.
    ///   - tools: further folders to show.
    ///   - secrets: files and folders to hide, if they lie within a folder that is shown.
    init(in graders: RuntimeRoot, tools: [String], secrets: [String]) throws {
        let files: FileManager = .default
        path = graders.path + Self.name
        try Mirror.removeLeftover(path)
        var shown: [String] = []
        func isShown(_ folder: String) -> Bool { shown.contains { (folder + "/").hasPrefix($0 + "/") } }
        for folder in [Self.build + "/program", "/dev", "/proc/self"] {
            try files.createDirectory(atPath: path + folder, withIntermediateDirectories: true)
        }
        for folder in Self.system + tools where files.fileExists(atPath: folder) && !isShown(folder) {
            if Self.system.contains(folder), let target = try? files.destinationOfSymbolicLink(atPath: folder) {
                try files.createSymbolicLink(atPath: path + folder, withDestinationPath: target)
            } else {
                try files.createDirectory(atPath: path + folder, withIntermediateDirectories: true)
                shown.append(folder)
            }
        }
        for device in Self.devices { try Data().write(to: URL(fileURLWithPath: path + device)) }
        self.shown = shown
        readable = Landlock.paths(covering: Self.system + tools, without: secrets)
        let all: Set<String> = Set(
            secrets.map(Toolchain.resolved).filter { isShown($0) && files.fileExists(atPath: $0) })
        hidden = all.filter { folder in !all.contains { folder.hasPrefix($0 + "/") } }.sorted()
    }

    /// A running program has no /proc, in which it could read the other servers. Some runtimes find their files through
    /// this one link.
    func setExecutable(_ executable: String) throws {
        try FileManager.default.createSymbolicLink(atPath: path + "/proc/self/exe", withDestinationPath: executable)
    }

    /// A command prefix that fills the root, within a mount namespace.
    /// - Parameter folder: the folder of the build.
    func words(with folder: String, isBuilding: Bool) -> [String] {
        let own: [[String]] =
            isBuilding
            ? [[folder, Self.build, "rw"], ["proc", "/proc", ""]]
            : [[folder + "/program", Self.build + "/program", "ro"]]
        let mounts: [[String]] =
            shown.map { [$0, $0, "ro"] } + hidden.map { ["", $0, ""] } + Self.devices.map { [$0, $0, "rw"] } + own
        return ["sh", "-euc", Self.script, "sandbox", path] + mounts.joined() + ["--"]
    }
}
