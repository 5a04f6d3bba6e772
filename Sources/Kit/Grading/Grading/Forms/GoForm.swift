import CourseFile
import Foundation

/// Go on Quorum's starter.
struct GoForm: ProgramForm {
    let form: Form = .go

    /// MIT's Raft is in a file of the same name, but is a library.
    static func isMainPackage(_ file: Listing.File, in listing: Listing) -> Bool {
        listing.text(of: file)?.contains(/^\s*package\s+main\b/.anchorsMatchLineEndings()) ?? true
    }

    func place(markedBy file: Listing.File, in listing: Listing) -> ProgramPlace? {
        Self.isMainPackage(file, in: listing) ? ProgramPlace(folder: file.path.dropLast()) : nil
    }

    func recipe(for parts: DueParts, hasFile: (String) -> Bool) -> Recipe {
        // This option overrides the one in GOFLAGS, with which Go would ignore that folder.
        let option: String = hasFile("vendor/modules.txt") ? " -mod=vendor" : ""
        return Recipe(
            build: "go build -o quorum.out .", run: "./quorum.out", atHome: [TestedProgram.variable: "./raft"],
            variables: ["GOFLAGS": GoSolution.buildEnvironment["GOFLAGS", default: ""] + option])
    }

    func toolchain() throws -> Toolchain { try Toolchain.go(for: form) }

    func supplies(in folder: String, from kit: String, with toolchain: Toolchain) throws -> [String: String] {
        try GoCache.fill(in: folder, by: "go build -o /dev/null .", in: "\(kit)/Labs/Go", with: toolchain)
    }

    func suppliesAtHome(goBuilder: () throws -> String) throws -> [String: String] { try GoCache.ofUser() }
}
