/// A solution that was written in Go for MIT's labs, as the user has named it. See Sources/Docs/go.md.
package struct GoSolution: Sendable {
    private static let folderVariable: String = "QUORUM_GO_FOLDER"
    private static let viewVariable: String = "QUORUM_GO_VIEW"
    /// Holds the shell command that builds the program with Go's race detector. Only `labs test` sets it.
    package static let raceBuildVariable: String = "QUORUM_GO_RACE_BUILD"

    /// The user's own settings must not change a build, and nothing is downloaded. With `-trimpath`, Go's cache serves
    /// the same packages in any folder.
    package static let buildEnvironment: [String: String] = [
        "GOFLAGS": "-trimpath -mod=mod -buildvcs=false", "GO111MODULE": "on", "GOWORK": "off", "GOPROXY": "off",
        "GOSUMDB": "off", "GOTOOLCHAIN": "local", "CGO_ENABLED": "0",
        // An empty value would not override what `go env -w` has stored.
        "GOOS": system, "GOARCH": architecture, "GOEXPERIMENT": ",",
    ]

    #if os(macOS)
        private static let system: String = "darwin"
    #else
        private static let system: String = "linux"
    #endif
    #if arch(arm64)
        private static let architecture: String = "arm64"
    #else
        private static let architecture: String = "amd64"
    #endif

    package let folder: String
    /// The file with `QuorumView`, if any.
    package let view: String?

    package init(folder: String, view: String?) {
        self.folder = folder
        self.view = view
    }

    package init?(_ environment: [String: String]) {
        guard let folder = environment[Self.folderVariable], !folder.isEmpty else { return nil }
        self.init(folder: folder, view: environment[Self.viewVariable].flatMap { $0.isEmpty ? nil : $0 })
    }

    /// Passes the choice on to the tests.
    package var environment: [String: String] { [Self.folderVariable: folder, Self.viewVariable: view ?? ""] }

    /// Tells the builder which parts will be tested. If none is named, it builds all that the solution has.
    package static func argument(for parts: [String]) -> String {
        parts.isEmpty ? "ifPossible" : parts.joined(separator: ",")
    }

    /// The options of `labs` that make this choice.
    package var options: [String] { ["--go", folder] + (view.map { ["--inspect", $0] } ?? []) }
}
