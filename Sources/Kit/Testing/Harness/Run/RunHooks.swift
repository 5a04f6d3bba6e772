/// Lets the later stages observe every run of a test. None can change its verdict. Only the tests' thread uses it.
enum RunHooks {
    nonisolated(unsafe) static var willStart: ((any Cluster, World) -> Void)?
    /// Receives a failure at once, before the run's tasks are cancelled.
    nonisolated(unsafe) static var didFail: ((any Error) -> Void)?
    /// Receives each passing run of a service.
    nonisolated(unsafe) static var serviceDidPass: ((RunResult, any Runnable) -> Void)?
}
