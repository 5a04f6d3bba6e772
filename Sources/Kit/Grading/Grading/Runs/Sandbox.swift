import Foundation

/// Builds the commands that confine a build or a run, from the tools of util-linux. It uses as many layers as the
/// machine supports.
package struct Sandbox: Sendable {
    enum Isolation: Sendable {
        /// Root creates the namespaces.
        case namespacesAsRoot
        /// An unprivileged user creates them, inside a user namespace.
        case namespacesAsUser
        /// A container or the kernel forbids namespaces.
        case none
    }

    private let isolation: Isolation
    let isRoot: Bool
    let root: RuntimeRoot

    package let layers: Set<Layer>

    package var hasNamespaces: Bool { isolation != .none }

    /// Whether this user can create the namespaces. It needs no graders, so it can be asked before they are built.
    package static var canCreateNamespaces: Bool {
        let users: [String] = geteuid() == 0 ? [] : ["--user", "--map-root-user"]
        return (try? Tool.run(namespaces + users + ["true"]))?.ending == .status(0)
    }

    /// A sentence for each layer that this machine lacks.
    package var gaps: [String] {
        Layer.allCases.filter { !layers.contains($0) }.map {
            "the sandbox lacks the layer '\($0.rawValue)' on this machine: \($0.risk)"
        }
    }

    /// Finds the strongest isolation in which the graders start.
    /// - Parameter bundle: graders that were built without a submission.
    package init(root: RuntimeRoot, tryingWith bundle: String) {
        let isRoot = geteuid() == 0
        let kinds: [Isolation] = isRoot ? [.namespacesAsRoot, .none] : [.namespacesAsUser, .none]
        let found = kinds.first { Self(root, $0, isRoot: isRoot, layers: []).works(bundle) }
        let layers: Set<Layer> =
            switch found {
            case .namespacesAsRoot: Set(Layer.allCases)
            case .namespacesAsUser: [.processes, .network, .files, .limits]
            default: isRoot ? [.user, .limits] : [.limits]
            }
        self.init(root, found ?? .none, isRoot: isRoot, layers: found == nil ? [] : layers)
    }

    init(_ root: RuntimeRoot, _ isolation: Isolation, isRoot: Bool, layers: Set<Layer>) {
        self.root = root
        self.isolation = isolation
        self.isRoot = isRoot
        self.layers = layers
    }

    private func works(_ bundle: String) -> Bool {
        guard
            var trial = try? Conversation(
                words(running: RunProgram(bundle: bundle), lane: 0, arguments: ["--list-tests"]),
                environment: Self.environment,
                order: Data())
        else { return false }
        let outcome = trial.finish(
            patience: .seconds(30), isGivenUp: { false }, take: { _ in false })
        return outcome.ending == .status(0)
    }

    // MARK: - Commands

    /// A run inherits no variable, because the instructor's environment may hold secrets.
    package static let environment = [
        "PATH": "/usr/bin:/bin:/usr/sbin:/sbin", "TZ": "UTC", "SWIFT_DETERMINISTIC_HASHING": "1",
    ]

    /// Makes the kernel kill the child when its parent dies, even by SIGKILL.
    static let diesWithParent = ["setpriv", "--pdeathsig", "KILL"]

    static let namespaces =
        diesWithParent + [
            "unshare", "--mount", "--pid", "--net", "--ipc", "--uts", "--fork", "--kill-child=KILL",
        ]

    /// Prepares a read-only root, and then runs the remaining arguments. It avoids `exec`, which would make the graders
    /// PID 1 of the namespace. PID 1 ignores signals from itself, so `abort` would not work.
    static let script = """
        root=$1 bundle=$2 guest=$3; shift 3
        mount --rbind "$root" "$root"
        mount --bind "$bundle" "$root/bundle"
        mount -o remount,bind,ro "$root/bundle"
        if [ -n "$guest" ]; then
            mount --bind "$guest" "$root/guest"
            mount -o remount,bind,ro "$root/guest"
        fi
        for name in null zero urandom; do mount --bind "/dev/$name" "$root/dev/$name"; done
        mount -t proc -o nosuid,nodev,noexec proc "$root/proc"
        mount -o remount,bind,ro "$root"
        "$@"
        """

    /// The kernel counts all threads of a user against the limit on processes. Only root can give a run a user of its
    /// own, so for other users the limit must leave room for the threads that they already have.
    private func limits(seconds: Int) -> [String] {
        let processes = 128 + (isRoot ? 0 : Self.threads(of: getuid()))
        return ["prlimit", "--cpu=\(seconds)", "--as=4294967296", "--fsize=0", "--nofile=64", "--core=0"]
            + ["--nproc=\(processes)"]
    }

    static func threads(of user: uid_t) -> Int {
        let processes = ((try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? []).filter {
            Int($0) != nil
        }
        return processes.reduce(0) { count, process in
            // The link count of /proc/PID/task is the number of threads plus two.
            var status = stat()
            guard stat("/proc/\(process)/task", &status) == 0, status.st_uid == user else { return count }
            return count + max(1, Int(status.st_nlink) - 2)
        }
    }

    package func environment(of program: RunProgram) -> [String: String] {
        if let submitted = program.submitted { return Self.environment.merging(submitted.variables) { $1 } }
        guard let guest = program.guest else { return Self.environment }
        let path: String = hasNamespaces ? "/guest" : isRoot ? "/proc/self/fd/9" : guest
        return Self.environment.merging(["LAB_SERVERS": path]) { $1 }
    }

    /// The command that runs the graders inside the sandbox.
    /// - Parameters:
    ///   - lane: differs between concurrent runs. Under root, each lane has its own user ID, so that runs cannot signal
    ///     each other or use up each other's limit on processes.
    ///   - seconds: the processor time after which the kernel ends a process that has escaped its parent's watch.
    package func words(running program: RunProgram, lane: Int, arguments: [String], seconds: Int = 1800) -> [String] {
        if let submitted = program.submitted {
            return words(testing: submitted, with: program.bundle, lane: lane, seconds: seconds) + arguments
        }
        let user = "\(Self.user(lane)):\(Self.user(lane))"
        let unprivileged = limits(seconds: seconds) + ["setpriv", "--no-new-privs"]
        switch isolation {
        case .namespacesAsRoot, .namespacesAsUser:
            let users = isRoot ? [] : ["--user", "--map-root-user"]
            // The creator of a user namespace has all capabilities in it, and could escape from the new root. A second,
            // nested namespace has no mapping of user IDs, so the graders lose those capabilities.
            let change = isRoot ? ["chroot", "--userspec=\(user)"] : ["unshare", "--user", "--root"]
            let script = ["sh", "-euc", Self.script, "sandbox", root.path, program.bundle, program.guest ?? ""]
            return Self.namespaces + users + script + unprivileged + change + [root.path, "/bundle"] + arguments
        case .none:
            guard isRoot else { return unprivileged + ["--pdeathsig", "KILL", program.bundle] + arguments }
            // The run's user cannot enter the programs' folders, so root opens the programs first.
            let open: [String] = ["sh", "-euc", #"exec 8<"$1" 9<"$2"; shift 2; exec "$@""#, "sandbox"]
            let change = ["--reuid=\(Self.user(lane))", "--regid=\(Self.user(lane))", "--clear-groups"]
            return open + [program.bundle, program.guest ?? "/dev/null"] + unprivileged + ["--pdeathsig", "KILL"]
                + change + ["/proc/self/fd/8"] + arguments
        }
    }

    /// The command that compiles untrusted source. If the machine has namespaces, the build has no network and leaves
    /// no process behind. It can still read and write the grading user's files.
    /// - Parameter seconds: the processor time that each of its processes may use.
    package func words(building words: [String], seconds: Int) -> [String] {
        let limits = ["prlimit", "--cpu=\(seconds)", "--as=17179869184", "--fsize=1073741824", "--core=0"]
        let users = isRoot ? [] : ["--user", "--map-root-user"]
        return (isolation == .none ? Self.diesWithParent : Self.namespaces + users + ["--mount-proc"]) + limits + words
    }

    /// Kills all processes of a lane's user. Without a PID namespace, a daemon that a run started would survive it.
    package func killLeftovers(lane: Int) {
        guard isolation == .none, isRoot else { return }
        for name in (try? FileManager.default.contentsOfDirectory(atPath: "/proc")) ?? [] {
            var status = stat()
            guard let process = pid_t(name), stat("/proc/\(name)", &status) == 0, status.st_uid == Self.user(lane)
            else {
                continue
            }
            kill(process, SIGKILL)
        }
    }

    /// A user ID above those of ordinary accounts, and within the 65,536 that a container usually has.
    static func user(_ lane: Int) -> uid_t { uid_t(65_400 + lane % 64) }
}
