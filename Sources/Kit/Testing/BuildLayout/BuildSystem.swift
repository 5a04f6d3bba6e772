import KitSupport

extension BuildLayout {
    /// The values of `--build-system`.
    package enum System: String, CaseIterable, Sendable {
        case native, swiftbuild

        /// The default build system of this compiler's SwiftPM.
        package static var standard: System {
            #if compiler(>=6.4)
                .swiftbuild
            #else
                .native
            #endif
        }

        /// For grading, and for a new build: the faster `native`, as long as the `swift` in PATH accepts it.
        package static let chosen: System = allCases.first(where: \.isAccepted) ?? .native

        package var options: [String] { ["--build-system", rawValue] }

        /// How many times to try a build that ends in a segmentation fault, as Swift 6.3's swiftbuild sometimes does.
        package var attempts: Int { self == .swiftbuild ? 5 : 1 }

        /// Whether SwiftPM supports this build system. `--version` is enough, because SwiftPM validates options first.
        private var isAccepted: Bool {
            (try? Subprocess(.name("swift"), arguments: ["build"] + options + ["--version"]))?.wait() == 0
        }
    }
}
