import Foundation
import KitSupport

/// The locations of build products under each of SwiftPM's build systems.
package struct BuildLayout: Equatable, Sendable {
    package let system: System
    /// The value of `--scratch-path`.
    package let scratch: String

    package init(_ system: System, scratch: String) {
        self.system = system
        self.scratch = scratch
    }

    /// Infers the layout from a program's path. The scratch path is absolute.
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

    /// The options of SwiftPM that select this layout.
    package var options: [String] { system.options + ["--scratch-path", scratch] }

    /// Those options for a command that a user copies: quoted, relative to the current folder, and without defaults.
    package var shellOptions: [String] {
        let here: String = FileManager.default.currentDirectoryPath + "/"
        let path: String = scratch.hasPrefix(here) ? String(scratch.dropFirst(here.count)) : scratch
        return (system == .standard ? [] : system.options)
            + (path == ".build" ? [] : ["--scratch-path", path.shellQuoted])
    }

    /// Whether this build system has built something here, which `labs` can reuse.
    package var isReusable: Bool {
        FileManager.default.fileExists(
            atPath: "\(scratch)/\(system == .native ? "build.db" : "out/Intermediates.noindex")")
    }

    /// The layout of the only build in a scratch path, or else that of `System.chosen`. The Makefile has the same rule.
    package init(continuing scratch: String) {
        let existing: [System] = System.allCases.filter { BuildLayout($0, scratch: scratch).isReusable }
        self.init(existing == [.swiftbuild] ? .swiftbuild : .chosen, scratch: scratch)
    }

    /// The folder of the programs. Call this after the build: swiftbuild adds the platform to its name.
    package func products(isRelease: Bool = false) -> String {
        guard system == .swiftbuild else { return nativeProducts(isRelease: isRelease) }
        let configuration = isRelease ? "Release" : "Debug"
        let names = (try? FileManager.default.contentsOfDirectory(atPath: "\(scratch)/out/Products")) ?? []
        return "\(scratch)/out/Products/\(names.filter { $0.hasPrefix(configuration) }.min() ?? configuration)"
    }

    /// The link to the products of the latest build, whichever system made it.
    package func link(isRelease: Bool) -> String { "\(scratch)/\(isRelease ? "release" : "debug")" }

    private func nativeProducts(isRelease: Bool) -> String {
        let files: FileManager = .default
        let link: String = link(isRelease: isRelease)
        guard (try? files.destinationOfSymbolicLink(atPath: link))?.contains("out/Products/") == true,
            let names = try? files.contentsOfDirectory(atPath: scratch),
            let triple = names.filter({ $0.contains("-linux-") || $0.contains("-apple-") }).min()
        else { return link }
        return "\(scratch)/\(triple)/\(isRelease ? "release" : "debug")"
    }

    /// The folder to search for Swift modules.
    package var modules: String { products() + (system == .native ? "/Modules" : "") }

    /// The index store of a debug build, in which SwiftPM finds the tests.
    package var index: String { system == .native ? "\(products())/index" : "\(scratch)/out/v5" }

    /// The folder below which a target's object files are. The package must be called Quorum.
    package func objects(of target: String, isRelease: Bool = false) -> String {
        let products = products(isRelease: isRelease)
        guard system == .swiftbuild else { return "\(products)/\(target).build" }
        let configuration = URL(fileURLWithPath: products).lastPathComponent
        // Swift 6.4 appends `-t` to a target's folder and `-p` to a product's.
        let folders = ["", "-t", "-p"].map {
            "\(scratch)/out/Intermediates.noindex/Quorum.build/\(configuration)/\(target)\($0).build/Objects-normal"
        }
        return folders.first { FileManager.default.fileExists(atPath: $0) } ?? folders[0]
    }
}
