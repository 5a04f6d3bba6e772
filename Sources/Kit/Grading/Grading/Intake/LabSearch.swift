/// Finds each lab's folder in a submission. It records each decision in a note, and refuses an ambiguous submission.
struct LabSearch {
    /// A folder that may hold a lab.
    struct Candidate {
        let path: [String]
        /// All files in the folder and its subfolders.
        let files: [Listing.File]

        var shown: String { path.isEmpty ? "the top folder" : path.joined(separator: "/").debugDescription }
        /// The parent folder, or the grandparent if the parent is `Labs`.
        var home: [String] { path.dropLast(path.dropLast().last?.lowercased() == "labs" ? 2 : 1) }

        static func areInOrder(_ first: Self, _ second: Self) -> Bool {
            first.path.lexicographicallyPrecedes(second.path)
        }
    }

    private let listing: Listing
    private let labs: LabFolders
    private(set) var notes: [String] = []
    private var unreadableArchives: [Refusal] = []

    init(_ listing: Listing, for labs: LabFolders) {
        self.listing = listing
        self.labs = labs
    }

    /// - Parameter areEqual: whether two folders hold the same source.
    /// - Returns: the folder of each lab that was found. There is at least one.
    /// - Throws: `Refusal`, or `Problem` if a program that is needed is missing.
    mutating func folders(areEqual: (Candidate, Candidate) -> Bool) throws -> [String: Candidate] {
        let named = try namedFoldersOpeningArchives()
        try refuseLinks(to: labs.wanted.filter { named[$0] == nil })
        let isLoose = !labs.wanted.contains { named[$0] != nil }
        let candidates = isLoose ? try looseFolders() : named
        var folders: [String: Candidate] = [:]
        for lab in labs.wanted {
            guard let all = candidates[lab] else { continue }
            let chosen = try choose(among: all, for: lab, areEqual: areEqual)
            if isLoose { notes.append("no folder is named \(lab), so the Swift files in \(chosen.shown) are used.") }
            folders[lab] = chosen
        }
        guard !folders.isEmpty else { throw Refusal(all: unreadableArchives) ?? nothingFound }
        notes += unreadableArchives.map { "an archive was skipped: \($0.sentence)" }
        if !isLoose { noteFiles(beside: Array(folders.values)) }
        let missing = labs.wanted.filter { folders[$0] == nil }
        if !missing.isEmpty {
            notes.append("the submission lacks \(missing.joined(separator: ", ")), so the skeleton is used instead.")
        }
        return folders
    }

    private var nothingFound: Refusal {
        let files = listing.files.prefix(3).map(\.shown.debugDescription) + (listing.files.count > 3 ? ["..."] : [])
        return Refusal(
            nil,
            "the submission holds no Swift file of \(labs.wanted.joined(separator: ", ")) "
                + "(it \(files.isEmpty ? "is empty" : "has " + files.joined(separator: ", "))): "
                + Archive.remedy)
    }

    // MARK: - Folders with a lab's name

    /// Opens archives, one level at a time, until all labs are found.
    private mutating func namedFoldersOpeningArchives() throws -> [String: [Candidate]] {
        // An upload that is a single file is tried as an archive whatever its name.
        var archives = listing.files.filter { file in
            Archive.stem(of: file.name) != nil
                || listing.files.count == 1 && file.pathOnDisk != nil && !file.isSwift
                    && !listing.isOfProgram(file.name)
        }
        var opened = 0
        while true {
            let named = try namedFolders()
            if archives.isEmpty || labs.wanted.allSatisfy({ named[$0] != nil }) { return named }
            opened += archives.count
            guard opened <= listing.limits.archives else {
                if !named.isEmpty { return named }
                throw Refusal(
                    nil, "the submission exceeds the limit of \(listing.limits.archives) archives: \(Archive.remedy)")
            }
            for archive in archives {
                do { try listing.open(archive) } catch let refusal as Refusal { unreadableArchives.append(refusal) }
            }
            archives = listing.files.filter { Archive.stem(of: $0.name) != nil }
        }
    }

    private func namedFolders() throws -> [String: [Candidate]] {
        var below: [[String]: [Listing.File]] = [:]
        for file in listing.files {
            try listing.checkTime()
            for index in file.path.indices.dropLast() where labs.lab(named: file.path[index]) != nil {
                below[Array(file.path[...index]), default: []].append(file)
            }
        }
        let candidates = below.map { Candidate(path: $0.key, files: $0.value) }
            .filter { $0.files.contains(where: \.isSwift) && !isOfKit($0) && !isWrapper($0) }
        return Dictionary(grouping: candidates.sorted(by: Candidate.areInOrder)) {
            labs.lab(named: $0.path[$0.path.count - 1]) ?? ""
        }
    }

    /// Whether the folder is the kit's own. In a full checkout, `Sources` and `Tests` also have a folder for each lab.
    private func isOfKit(_ folder: Candidate) -> Bool {
        let parent = folder.path.dropLast().last
        let kitNames = ["lab.json", "Contract", "Grading", "Reference", "Solution"]
        return parent != "Labs" && folder.path.contains("Tests")
            || parent == "Sources" && folder.files.contains { kitNames.contains($0.path[folder.path.count]) }
    }

    /// Whether the folder only wraps a lab's folder, like `Lab2Raft.zip` or a checkout called `lab2-raft`.
    private func isWrapper(_ folder: Candidate) -> Bool {
        let paths = folder.files.filter(Self.isSource).map { $0.path.dropFirst(folder.path.count).dropLast() }
        return !paths.contains(where: \.isEmpty) && paths.contains { $0.contains { labs.lab(named: $0) != nil } }
    }

    private static func isSource(_ file: Listing.File) -> Bool { file.isSwift && file.name != "Package.swift" }

    /// Refuses a link in place of a lab's folder, because it could point to the reference or to another student's work.
    private func refuseLinks(to missing: [String]) throws {
        for file in listing.files where file.kind == .link && !missing.isEmpty {
            guard file.name == "Labs" || missing.contains(labs.lab(named: file.name) ?? "") else { continue }
            throw Refusal(file.shown, "is a link: submit the folder itself.")
        }
    }

    private mutating func noteFiles(beside folders: [Candidate]) {
        let places = Set(folders.flatMap { [$0.home, Array($0.path.dropLast())] })
        let beside = listing.files.filter { file in
            (Self.isSource(file) || Archive.stem(of: file.name) != nil) && places.contains(file.path.dropLast())
        }
        notes += beside.prefix(5).map {
            "\($0.shown.debugDescription) is outside the labs' folders, so it is not used."
        }
    }

    // MARK: - Files in no lab's folder

    /// The outermost folders that hold Swift files, by the lab that the files' names suggest.
    private func looseFolders() throws -> [String: [Candidate]] {
        let files = listing.files.filter { file in
            let folders = file.path.dropLast()
            return file.name != "Package.swift" && !folders.contains { $0 == "Tests" || labs.lab(named: $0) != nil }
                && !zip(folders, folders.dropFirst()).contains {
                    $0 == "Sources" && ["Kit", "Tools", "labs"].contains($1)
                }
        }
        let holders = Set(files.filter(\.isSwift).map { Array($0.path.dropLast()) })
        var below: [[String]: [Listing.File]] = [:]
        for file in files {
            try listing.checkTime()
            let outermost = file.path.indices.lazy.map { Array(file.path[..<$0]) }.first(where: holders.contains)
            if let outermost { below[outermost, default: []].append(file) }
        }
        var candidates: [String: [Candidate]] = [:]
        for folder in below.map({ Candidate(path: $0.key, files: $0.value) }).sorted(by: Candidate.areInOrder) {
            var matching = labs.labs(ofFiles: folder.files.map(\.name))
            if matching.isEmpty, below.count == 1 { matching = labs.wanted }
            guard matching.count <= 1 else {
                throw Refusal(
                    nil,
                    "the Swift files in \(folder.shown) could belong to \(matching.joined(separator: " or ")): put "
                        + "each lab's files into a folder with its name, or \(Archive.remedy)")
            }
            if let lab = matching.first { candidates[lab, default: []].append(folder) }
        }
        return candidates
    }

    // MARK: - Several candidates

    private mutating func choose(among all: [Candidate], for lab: String, areEqual: (Candidate, Candidate) -> Bool)
        throws -> Candidate
    {
        let outermost = all.min { $0.home.count < $1.home.count } ?? all[0]
        let others = all.filter { $0.path != outermost.path }
        guard let other = others.first else { return outermost }
        // A copy in a subfolder is taken to be a backup. A copy anywhere else could be the real work.
        let rivals = others.filter { $0.home == outermost.home || !$0.home.starts(with: outermost.home) }
        if let rival = rivals.count > 10 ? rivals.first : rivals.first(where: { !areEqual(outermost, $0) }) {
            throw Refusal(
                nil, "the submission holds \(lab) twice, in \(outermost.shown) and in \(rival.shown): keep only one.")
        }
        notes.append("\(outermost.shown) is used, and the other copy in \(other.shown) is not.")
        return outermost
    }
}
