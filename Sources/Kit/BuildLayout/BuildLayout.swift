import Foundation

/// Where SwiftPM built a program, and with which build system, as the program's path shows.
package struct BuildLayout: Equatable, Sendable {
    /// The values of `--build-system`.
    package enum System: String, Sendable {
        case native, swiftbuild

        /// The one that this compiler's SwiftPM uses without that option.
        package static var standard: System {
            #if compiler(>=6.4)
                .swiftbuild
            #else
                .native
            #endif
        }
    }

    package let system: System
    /// The value of `--scratch-path`, as an absolute path.
    package let scratch: String

    /// - Parameter program: `<scratch>/<triple>/<configuration>/<name>` (native) or
    ///   `<scratch>/out/Products/<configuration>/<name>` (swiftbuild), possibly through a link.
    /// - Returns: nil if the path is too short for either.
    package init?(of program: String) {
        let path = URL(fileURLWithPath: program).resolvingSymlinksInPath().path
        let folders = path.split(separator: "/").dropLast(2)
        system = folders.suffix(2) == ["out", "Products"] ? .swiftbuild : .native
        let scratch = folders.dropLast(system == .swiftbuild ? 2 : 1)
        guard !scratch.isEmpty else { return nil }
        self.scratch = "/" + scratch.joined(separator: "/")
    }
}
