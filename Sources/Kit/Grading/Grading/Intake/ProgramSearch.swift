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
        guard programs.taken.contains(best.form) else { throw refusal(ofFormOf: best) }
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

    private func refusal(ofFormOf attempt: Attempt) -> Refusal {
        let reason: String =
            programs.hasCourse
            ? "this assignment takes only \(takenForms): submit your work in that form."
            : "without a course file, Quorum takes only \(takenForms): set \(Course.variable) to the path of your "
                + "course's \(Course.fileName), whose setting 'forms' must include \(attempt.form.name)."
        return Refusal(nil, "the submission is in \(attempt.shown), but \(reason)")
    }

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
        let all: [(form: Form, place: ProgramPlace)] = try places()
        var found: [Attempt] = []
        for (form, place) in all where !all.contains(where: { $0.place.uses(place) }) {
            let isPackedEarlier: Bool = found.contains {
                $0.work != .untouched && ProgramFiles.isArchived(place.folder, below: $0.path)
            }
            if !isPackedEarlier { found.append(try attempt(form, at: place)) }
        }
        return found
    }

    private func places() throws -> [(form: Form, place: ProgramPlace)] {
        let names = Set(programs.known.map { $0.files[0] })
        let marks: [Listing.File] = listing.files.filter {
            names.contains($0.name) && !Self.isOfKit($0) && !ProgramPlace.isVendored($0.path)
        }
        func order(_ file: Listing.File) -> (Int, Int, String) {
            (Self.archives(in: file.path), file.path.count, file.shown)
        }
        var found: [(form: Form, place: ProgramPlace)] = []
        for file in marks.sorted(by: { order($0) < order($1) }) where found.count < 10 {
            try listing.checkTime()
            for form in programs.known where form.files[0] == file.name {
                guard let place = form.program?.place(markedBy: file, in: listing) else { continue }
                if !found.contains(where: { $0 == (form, place) }) { found.append((form, place)) }
                break
            }
        }
        return found
    }

    private static func archives(in path: [String]) -> Int { path.count { Archive.stem(of: $0) != nil } }

    private static func isOfKit(_ file: Listing.File) -> Bool {
        zip(file.path, file.path.dropFirst().dropLast()).contains { parent, name in
            ["Sources", "Tests"].contains(parent)
                && (LabName.lab(of: name) != nil || ["Kit", "Tools", "Project", "Hidden", "Puzzles"].contains(name))
        }
    }

    private func attempt(_ form: Form, at place: ProgramPlace) throws -> Attempt {
        let starter: [String: Data] = programs.starter(of: form)
        do {
            let files: [String: Data] = try ProgramFiles(form: form, place: place, listing: listing).read()
            // A skeleton of the store may not fit the student's other files, so only the library is added.
            let added: [String: Data] = starter.filter { files[$0.key] == nil && !$0.key.hasPrefix("store.") }
            let all: [String: Data] = files.merging(added) { $1 }
            if let name = Self.fileAndFolder(among: Array(all.keys)) {
                throw Refusal(name, "is the name of both a file and a folder: rename the folder.")
            }
            var submission = Submission(of: form, files: all)
            for text in place.notes { submission.note(text) }
            for name in added.keys.sorted() {
                submission.note("the submission lacks \(name), so the starter's is used instead.")
            }
            let placed = Dictionary(uniqueKeysWithValues: files.map { ("\(form.folder)/\($0)", $1) })
            let work: Work = work(in: placed, markedIn: [files[form.files[0]]].compactMap(\.self))
            return Attempt(form: form, path: place.folder, intake: .success(submission), work: work)
        } catch let refusal as Refusal {
            return Attempt(form: form, path: place.folder, intake: .failure(refusal), work: .begun)
        }
    }

    /// A path that is also a folder of another path, if there is one.
    private static func fileAndFolder(among paths: [String]) -> String? {
        let folders: Set<[UInt8]> = Set(
            paths.map { Array($0.utf8) }.flatMap { path in
                path.indices.filter { path[$0] == UInt8(ascii: "/") }.map { Array(path[..<$0]) }
            })
        return paths.sorted().first { folders.contains(Array($0.utf8)) }
    }
}
