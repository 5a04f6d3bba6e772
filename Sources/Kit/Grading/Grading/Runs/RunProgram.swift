/// The executables that test a submission.
package struct RunProgram: Sendable {
    /// The graders' test bundle. The submission is linked into it, unless there is a `guest`.
    package let bundle: String
    /// With `--isolate`, the separate program that runs each of the submission's servers.
    package let guest: String?

    package init(bundle: String, guest: String? = nil) {
        self.bundle = bundle
        self.guest = guest
    }
}
