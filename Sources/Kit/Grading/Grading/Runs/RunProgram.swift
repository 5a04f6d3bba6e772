/// The executables that test a submission.
package struct RunProgram: Sendable {
    /// The graders' test bundle. The submission is linked into it, unless it runs in other processes.
    package let bundle: String
    /// With `--isolate`, the separate program that runs each of the submission's servers.
    package let guest: String?
    /// Set if the submission is a program in another language, which the graders start.
    let submitted: Submitted?

    struct Submitted: Sendable {
        /// Those that tell the graders what to test.
        let variables: [String: String]
        let root: ProgramRoot
        /// The folder of its build.
        let folder: String
        /// The value of its variable `PATH`.
        let path: String
    }

    package init(bundle: String, guest: String? = nil) {
        self.bundle = bundle
        self.guest = guest
        submitted = nil
    }

    init(bundle: String, submitted: Submitted) {
        self.bundle = bundle
        guest = nil
        self.submitted = submitted
    }
}
