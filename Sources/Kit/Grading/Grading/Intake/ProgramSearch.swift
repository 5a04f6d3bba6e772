import CourseFile
import Foundation
import GradePolicy

/// Finds the programs in a submission, and decides between them and its Swift. A student may hand in a whole
/// repository, with starters that were never touched.
struct ProgramSearch {
    private struct Attempt {
        let form: Form
        /// Empty for Swift.
        let path: [String]
        let intake: Submission.Intake
        let work: Work

        var shown: String {
            let place: String = path.isEmpty ? "the top folder" : path.joined(separator: "/").debugDescription
            return form == .swift ? form.title : "\(form.title) (in \(place))"
        }
    }

    /// A starter of an earlier release differs from the kit's, but still says where to begin.
    private enum Work: Comparable { case untouched, notBegun, begun }

    let listing: Listing
    let programs: ProgramFolders

    /// - Parameter swift: what the search for Swift has given.
    /// - Throws: `Refusal`.
    func choose(besides swift: Submission.Intake) throws -> Submission {
        var all: [Attempt] = try attempts()
        if let attempt = attempt(inSwift: swift, isAlone: all.isEmpty) { all.insert(attempt, at: 0) }
        // Work in a form that is not taken comes before a mere starter, so that its refusal explains the score.
        func rank(_ attempt: Attempt) -> (Int, Work) {
            guard programs.taken.contains(attempt.form) else { return (attempt.work == .begun ? 2 : 0, attempt.work) }
            return (attempt.work == .untouched ? 1 : 3, attempt.work)
        }
        guard let best = all.min(by: { rank($0) > rank($1) }) else { throw nothingFound }
        guard programs.taken.contains(best.form) else {
            throw Refusal(
                nil,
                "the submission is in \(best.shown), but this assignment takes only \(takenForms): "
                    + "submit your work in that form."
            )
        }
        var submission: Submission = try best.intake.get()
        for other in all where (other.form, other.path) != (best.form, best.path) && other.work != .untouched {
            // A copy in a subfolder or in an archive is taken to be a backup.
            let isCopy: Bool =
                other.form == best.form
                && (other.path.starts(with: best.path) || Self.archives(in: other.path) > Self.archives(in: best.path)
                    || (try? other.intake.get())?.files == submission.files)
            guard isCopy || rank(other) != rank(best) else {
                throw Refusal(
                    nil, "the submission holds two solutions, in \(best.shown) and in \(other.shown): keep only one.")
            }
            if other.form == .swift {
                submission.note("the code in Swift is not used. Hand in a lab in Swift on its own.")
            } else if other.work == .begun || other.form == best.form {
                submission.note("the code in \(other.shown) is not used.")
            }
        }
        return submission
    }

    private var takenForms: String { programs.taken.map(\.title).joined(separator: ", or ") }

    private var nothingFound: Refusal {
        let names: [String] = programs.taken.compactMap(\.files.first)
        return Refusal(
            nil,
            "the submission holds no solution in \(takenForms), which has a file named "
                + "\(Set(names).sorted().joined(separator: " or ")): \(Archive.remedy)")
    }

    private func attempt(inSwift intake: Submission.Intake, isAlone: Bool) -> Attempt? {
        guard let files = try? intake.get().files else {
            let hasSwift: Bool = listing.files.contains {
                $0.isSwift && $0.name != "Package.swift" && !Self.isOfKit($0)
            }
            // Swift's refusal also reports an archive that is damaged.
            let hasArchive: Bool = listing.hasUnreadableArchive
            guard hasSwift || isAlone && (hasArchive || programs.taken == [.swift]) else { return nil }
            return Attempt(form: hasSwift ? .swift : programs.taken[0], path: [], intake: intake, work: .begun)
        }
        let work: Work = work(in: files, markedIn: Array(files.values))
        return Attempt(form: .swift, path: [], intake: intake, work: work)
    }

    /// - Parameters:
    ///   - files: by their paths below `Labs`.
    ///   - marked: the files in which a starter says where to begin.
    private func work(in files: [String: Data], markedIn marked: [Data]) -> Work {
        if files.allSatisfy({ programs.handedOut($0.key) == $0.value }) { return .untouched }
        let hasMark: Bool = marked.contains { data in
            String(decoding: data, as: UTF8.self).components(separatedBy: "\"begin here (Lab 2A)").dropLast().contains {
                before in
                let line: Substring = before.split(separator: "\n", omittingEmptySubsequences: false).last ?? ""
                return !line.contains("//") && !line.contains("#")
            }
        }
        return hasMark ? .notBegun : .begun
    }

    // MARK: - Programs

    /// The outermost come first.
    private func attempts() throws -> [Attempt] {
        let known: [Form] = programs.known
        var found: [Attempt] = []
        let marks: [Listing.File] = listing.files.filter { file in known.contains { $0.files[0] == file.name } }
        func order(_ file: Listing.File) -> (Int, Int, String) {
            (Self.archives(in: file.path), file.path.count, file.shown)
        }
        for file in marks.sorted(by: { order($0) < order($1) }) where !Self.isOfKit(file) && found.count < 10 {
            try listing.checkTime()
            guard var form = known.first(where: { $0.files[0] == file.name }) else { continue }
            if form == .go, !isMainPackage(file) { form = .mitGo }
            let path: [String] = form == .mitGo ? module(around: file) : file.path.dropLast()
            let isPackedEarlier: Bool = found.contains {
                $0.work != .untouched && Self.isArchived(path, below: $0.path)
            }
            if !isPackedEarlier, !found.contains(where: { ($0.form, $0.path) == (form, path) }) {
                found.append(try attempt(form, in: path))
            }
        }
        return found
    }

    private static func archives(in path: [String]) -> Int { path.count { Archive.stem(of: $0) != nil } }

    /// `labs pack` leaves its archive in the program's own folder.
    private static func isArchived(_ path: [String], below folder: [String]) -> Bool {
        path.starts(with: folder) && path.dropFirst(folder.count).contains { Archive.stem(of: $0) != nil }
    }

    private static func isOfKit(_ file: Listing.File) -> Bool {
        zip(file.path, file.path.dropFirst().dropLast()).contains { parent, name in
            ["Sources", "Tests"].contains(parent)
                && (LabName.lab(of: name) != nil || ["Kit", "Tools", "Project", "Hidden", "Puzzles"].contains(name))
        }
    }

    private func isMainPackage(_ file: Listing.File) -> Bool {
        guard file.kind == .regular, file.size <= listing.limits.bytesOfFile, let contents = try? file.contents(),
            let text = try? UserText.text(of: contents, repairing: true)
        else { return true }
        return text.contains(/^\s*package\s+main\b/.anchorsMatchLineEndings())
    }

    /// The folder with `go.mod`, or else the one above the package, as in MIT's labs before 2021.
    private func module(around file: Listing.File) -> [String] {
        let roots: [[String]] = listing.files.filter { $0.name == "go.mod" }.map { $0.path.dropLast() }
        return roots.filter(file.path.starts).max { $0.count < $1.count } ?? file.path.dropLast(2)
    }

    private func attempt(_ form: Form, in path: [String]) throws -> Attempt {
        let starter: [String: Data] = programs.starter(of: form)
        do {
            let files: [String: Data] = try files(of: form, in: path)
            // A skeleton of the store may not fit the student's other files, so only the library is added.
            let added: [String: Data] = starter.filter { files[$0.key] == nil && !$0.key.hasPrefix("store.") }
            let all: [String: Data] = files.merging(added) { $1 }
            if let name = all.keys.sorted().first(where: { name in
                all.keys.contains { $0.utf8.starts(with: (name + "/").utf8) }
            }) {
                throw Refusal(name, "is the name of both a file and a folder: rename the folder.")
            }
            if form == .mitGo, programs.needsStore { try Self.checkStore(in: all) }
            var submission: Submission = Submission(of: form, files: all)
            for name in added.keys.sorted() {
                submission.note("the submission lacks \(name), so the starter's is used instead.")
            }
            let placed = Dictionary(uniqueKeysWithValues: files.map { ("\(form.folder)/\($0)", $1) })
            let work: Work = work(in: placed, markedIn: [files[form.files[0]]].compactMap(\.self))
            return Attempt(form: form, path: path, intake: .success(submission), work: work)
        } catch let refusal as Refusal {
            return Attempt(form: form, path: path, intake: .failure(refusal), work: .begun)
        }
    }

    /// Refuses what the Go builder would find no store in, so that a dry run says so too.
    private static func checkStore(in files: [String: Data]) throws {
        func has(_ package: String) -> Bool {
            files.keys.contains { $0.split(separator: "/").dropLast().last == package[...] }
        }
        guard has("kvraft1") || !has("kvraft") else { return }
        let reason: String =
            has("kvraft1")
            ? "kvraft1 has versioned puts. Lab 3 needs the Get, Put and Append of MIT's labs up to 2024"
            : "there is no package kvraft beside the Raft"
        throw Refusal(nil, "the submission has no store for Lab 3: \(reason). MIT's current Lab 3 is named MIT3 here.")
    }

    private func files(of form: Form, in path: [String]) throws -> [String: Data] {
        let limits: IntakeLimits = listing.limits
        let own: [Listing.File] = listing.files.filter { file in
            file.path.dropLast().starts(with: path) && ProgramFolders.file(file.name, belongsTo: form)
                && !file.path.dropFirst(path.count).contains(where: ProgramFolders.generated.contains)
                && !Self.isArchived(file.path.dropLast(), below: path)
        }
        guard own.count <= limits.files,
            own.map(\.size).reduce(0, { min($0, 1 << 40) + min($1, 1 << 40) }) <= limits.bytes
        else {
            throw Refusal(
                nil,
                "the program has over \(limits.files) source files or \(limits.bytes >> 20) MB: "
                    + "submit only your own code."
            )
        }
        var files: [String: Data] = [:]
        for file in own {
            let name: String = file.path.dropFirst(path.count).joined(separator: "/")
            guard file.kind == .regular else {
                throw Refusal(file.shown, "is a link or a special file: submit the source itself.")
            }
            guard file.size <= limits.bytesOfFile else {
                throw Refusal(file.shown, "has \(file.size) bytes, and the limit is \(limits.bytesOfFile): split it.")
            }
            guard name.utf8.count <= 200, !name.unicodeScalars.contains(where: { $0.value < 32 }) else {
                throw Refusal(file.shown, "has a name that the build cannot use: rename it.")
            }
            let contents: Data = try file.contents()
            let text: Data
            do { text = Data(try UserText.text(of: contents, repairing: true).utf8) } catch {
                throw Refusal(file.shown, error.description)
            }
            guard files.updateValue(text, forKey: name) ?? text == text else {
                throw Refusal(file.shown, "is there twice, with different contents: keep only one.")
            }
        }
        return files
    }
}
