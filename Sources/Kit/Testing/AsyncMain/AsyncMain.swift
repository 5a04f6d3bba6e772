// On Linux, SwiftPM's generated runner starts Swift Testing through the runtime's `_runAsyncMain`, which it declares
// for itself. SwiftPM 6.4 compiles the runner with the test target's flags. With NonisolatedNonsendingByDefault, the
// runner's closure then expects an actor as a hidden argument, which the runtime does not pass.

#if os(Linux)
    import Glibc

    private typealias Original = @convention(thin) (@escaping @Sendable @concurrent () async throws -> Void) -> Void

    /// Takes the runner's call, because the tests are linked before the runtime, and adds the hidden argument.
    /// A closure that was compiled without the feature ignores that argument.
    @usableFromInline
    @_silgen_name("$ss13_runAsyncMainyyyyYaKcF")
    func runAsyncMain(_ body: nonisolated(nonsending) @escaping @Sendable () async throws -> Void) {
        // This is RTLD_NEXT, which Swift does not import.
        let laterLibraries: UnsafeMutableRawPointer? = UnsafeMutableRawPointer(bitPattern: -1)
        guard let original = dlsym(laterLibraries, "$ss13_runAsyncMainyyyyYaKcF") else {
            fatalError("Swift Testing cannot start, because this Swift runtime has no _runAsyncMain.")
        }
        unsafeBitCast(original, to: Original.self)({ try await body() })
    }
#endif
