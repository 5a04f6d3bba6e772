/// Lets the later stages observe every run of a test. Only the tests' thread uses it.
enum RunHooks {
    nonisolated(unsafe) static var willStart: ((any Cluster, World) -> Void)?
    /// Receives each passing run of a service, and can fail it.
    nonisolated(unsafe) static var checkService: ((RunResult, any Runnable) -> Finding?)?
}
