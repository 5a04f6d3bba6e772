import Foundation

/// The code of solutions and hidden tests, apart from the passages that the kit itself shows to students.
struct PrivateCode {
    private let git: Git
    private let published: PublishedFiles
    /// The private file that each passage comes from.
    private var origins: [String: String] = [:]
    private var files: [Data: String] = [:]

    /// The number of private files.
    private(set) var count: Int = 0
    /// The kit's own files, other than skeletons and hand-outs, that repeat solution code, each with the matching line.
    private(set) var faultsOfKit: [String: String] = [:]

    init(_ source: ReleaseSource, published: PublishedFiles) throws {
        git = source.git
        self.published = published
        // Skip the references' unit tests. They share idioms with the kit, which would look like leaks.
        let solutions = source.leftOut.filter { AllowList.isSolution($0) && fnmatch("Tests/*/Reference/*", $0, 0) != 0 }
        // List hidden tests from the file system, because git does not track them.
        let hidden = (FileManager.default.subpaths(atPath: "\(git.folder)/Tests/Hidden") ?? []).sorted()
            .map { "Tests/Hidden/\($0)" }.filter { $0.hasSuffix(".swift") && AllowList.isHiddenTest($0) }
        let samples = source.leftOut.filter { fnmatch("Tests/Project/Calibration/*.swift", $0, 0) == 0 }
        // Later files overwrite earlier ones, so this order attributes a passage to the earliest lab's reference that
        // contains it.
        for file in hidden + samples + solutions.filter({ !$0.hasPrefix("Sources/Lab") })
            + solutions.filter({ $0.hasPrefix("Sources/Lab") }).reversed()
        {
            let data = source.contents(of: file)
            if !data.isEmpty { files[data] = file }
            for passage in Passage.all(in: data, named: file) { origins[passage.text] = file }
            count += 1
        }

        // Exempt the code that students are meant to see. Use the published versions, because the instructor's copy of
        // the skeleton may contain a solution.
        let shown = published.current.filter { Self.isShown($0.key) }
        let contents = try git.contents(of: Set(shown.values))
        for (file, blob) in shown {
            for passage in Passage.all(in: contents[blob] ?? Data(), named: file) { origins[passage.text] = nil }
        }
        // Code that a hidden test shares with an unmodified kit file is already public, so it is not a leak.
        for file in source.files where shown[file] == nil && source.blobs[file] == published.current[file] {
            for passage in Passage.all(in: source.contents(of: file), named: file) {
                guard let origin = origins[passage.text] else { continue }
                if !AllowList.isSolution(origin) {
                    origins[passage.text] = nil
                } else if faultsOfKit[file] == nil {
                    faultsOfKit[file] = "line \(passage.line) repeats \(origin)"
                }
            }
        }
    }

    private static func isShown(_ file: String) -> Bool { file.hasPrefix("Labs/") || file.hasSuffix("HANDOUT.md") }

    /// How a file that is not the kit's own resembles private code, such as `line 7 repeats X`; nil if it does not.
    func resemblance(of data: Data, at path: String) throws -> String? {
        if let original = files[data] { return "it equals \(original)" }
        func passages(in data: Data) -> [Passage] {
            [false, true].flatMap { Passage.all(in: data, named: path, unquoting: $0) }
        }
        let shared = passages(in: data).filter { origins[$0.text] != nil }
        guard !shared.isEmpty else { return nil }
        // An earlier version of the kit may have published code in this file that is now private.
        let earlier = try git.contents(of: published.versions[path] ?? []).values
        let known = Set(earlier.flatMap(passages).map(\.text))
        return shared.first { !known.contains($0.text) }.map { "line \($0.line) repeats \(origins[$0.text] ?? "")" }
    }
}
