import Foundation

extension Sandbox {
    /// Builds and runs never overlap.
    static let buildLane: Int = 0

    /// Nil if this process cannot change its user.
    func user(ofLane lane: Int) -> uid_t? { isRoot ? Self.user(lane) : nil }

    private var newUsers: [String] { isRoot ? [] : ["--user", "--map-root-user"] }

    private func landlocked(to folder: String, in root: ProgramRoot, lane: Int, path: String) -> Confinement {
        var confinement = Confinement(root: "", folder: folder, user: user(ofLane: lane) ?? 0, path: path)
        // Where Landlock is missing, the process then fails to start.
        confinement.landlockVersion = max(1, Landlock.version)
        confinement.readable = root.readable
        return confinement
    }

    /// The command that runs the graders of a program. They hold no submitted code, and keep the privileges with which
    /// they confine each process that they start.
    func words(testing program: RunProgram.Submitted, with bundle: String, lane: Int, seconds: Int) -> [String] {
        let confinement: Confinement =
            hasNamespaces
            ? Confinement(
                root: ProgramRoot.name, folder: ProgramRoot.build + "/program", user: user(ofLane: lane) ?? 0,
                path: program.path)
            : landlocked(to: program.folder + "/program", in: program.root, lane: lane, path: program.path)
        // Each client has a process too, with a few threads and five descriptors here.
        let threads: Int = 8192 + (isRoot ? 0 : Self.threads(of: getuid()))
        var (files, processes): (rlimit, rlimit) = (rlimit(), rlimit())
        #if os(Linux)
            getrlimit(__rlimit_resource_t(RLIMIT_NOFILE.rawValue), &files)
            getrlimit(__rlimit_resource_t(__RLIMIT_NPROC.rawValue), &processes)
        #else
            getrlimit(RLIMIT_NOFILE, &files)
            getrlimit(RLIMIT_NPROC, &processes)
        #endif
        let limits: [String] = [
            "prlimit", "--cpu=\(seconds)", "--fsize=0", "--core=0", "--nofile=\(min(16384, files.rlim_max))",
            "--nproc=\(min(rlim_t(threads), processes.rlim_max))",
        ]
        let start: [String] = ["env"] + confinement.environment.map { "\($0)=\($1)" } + limits
        guard hasNamespaces else { return Self.diesWithParent + start + [bundle] }
        return Self.namespaces + newUsers + program.root.words(with: program.folder, isBuilding: false)
            + ["sh", "-euc", Self.script, "sandbox", root.path, bundle, ""] + start + [
                "unshare", "--root", root.path, "/bundle",
            ]
    }

    /// What the command of a build must be started with; nil if namespaces confine it.
    func confinement(ofBuildIn root: ProgramRoot, folder: String) -> Confinement? {
        guard !hasNamespaces else { return nil }
        var confinement: Confinement = landlocked(to: folder, in: root, lane: Self.buildLane, path: "")
        confinement.isBuild = true
        return confinement
    }

    /// The command that builds a program. With its confinement, it can write only to `folder`, and has no network.
    func words(building command: [String], in root: ProgramRoot, folder: String, seconds: Int) -> [String] {
        let user: uid_t = Self.user(Self.buildLane)
        let limits: [String] =
            [
                "prlimit", "--cpu=\(seconds)", "--data=8589934592", "--fsize=1073741824", "--core=0",
            ] + (isRoot ? ["--nproc=1024"] : []) + ["setpriv", "--no-new-privs"]
        guard hasNamespaces else { return ["/usr/bin/env"] + limits + ["--pdeathsig", "KILL"] + command }
        let change: [String] = isRoot ? ["chroot", "--userspec=\(user):\(user)"] : ["unshare", "--user", "--root"]
        return Self.namespaces + newUsers + root.words(with: folder, isBuilding: true) + limits + change + [root.path]
            + command
    }
}
