import Foundation
import Grading

/// How much of the sandbox a command insists on.
enum SandboxDemand {
    case any
    /// The layers `processes`, `network` and `files`.
    case namespaces
    case full

    init(_ arguments: inout Arguments) throws {
        switch (arguments.flag("--allow-partial-sandbox"), arguments.flag("--require-sandbox")) {
        case (false, false): self = .namespaces
        case (true, false): self = .any
        case (false, true): self = .full
        case (true, true):
            throw CommandError("--allow-partial-sandbox contradicts --require-sandbox: omit one.", status: 2)
        }
    }

    /// - Throws: `CommandError` if the namespaces are needed, but missing.
    func check(hasNamespaces: @autoclosure () -> Bool) throws {
        guard self != .any, !hasNamespaces() else { return }
        let remedy: String =
            geteuid() == 0
            ? "Even root has none here, so grade in a privileged container or outside a container"
            : "Grade as root, in a privileged container, or with user namespaces"
        throw CommandError(
            "this machine gives the sandbox no namespaces, so submitted code could reach your files and the network. "
                + "\(remedy): see \(Kit.path("Sources/Docs/installing.md"))."
                + (self == .full ? "" : " On a disposable machine, pass --allow-partial-sandbox."), status: 2)
    }

    func check(_ sandbox: Sandbox) throws {
        try check(hasNamespaces: sandbox.hasNamespaces)
        if self == .full, let gap = sandbox.gaps.first { throw CommandError("--require-sandbox: \(gap).", status: 2) }
    }
}
