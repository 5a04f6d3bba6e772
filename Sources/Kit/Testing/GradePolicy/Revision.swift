/// How the simulator and the graders behave. Each version of a profile keeps one revision for good.
///
/// Code that changes a run, or makes a check stricter, applies only from the open revision on: it compares
/// `world.revision` first. Code that stops blaming a correct solution applies to all revisions.
package enum Revision: Int, Comparable, Sendable {
    case first = 1
    /// An `await` that stays on one actor does not suspend, and the adversary and the invariants are stronger.
    case second

    package static let newest: Revision = .second
    /// The revision that can still change, because its profiles are not published yet. Nil if all are published.
    package static let open: Revision? = nil

    package static func < (left: Revision, right: Revision) -> Bool { left.rawValue < right.rawValue }
}
