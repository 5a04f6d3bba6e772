import CourseFile
import Foundation
import GradePolicy

/// The programs that intake searches for. It also recognises the forms that are not taken, to say why it refuses them.
package struct ProgramFolders: Sendable {
    /// The folders that package managers and compilers put beside a student's code.
    static let generated: Set<String> = ["node_modules", "site-packages", "target"]

    /// The forms that the assignment takes.
    let taken: [Form]
    /// All forms of programs that are recognised.
    let known: [Form]
    /// The kit's `Labs`.
    let skeleton: String
    /// The files there that are no longer as they were handed out, because the kit is the student's own.
    package var edited: Set<String> = []

    /// False if a student has named no course file, so that only the default is taken.
    package var hasCourse: Bool = true

    package init(taken: [Form], skeleton: String) {
        self.taken = taken
        known = Self.known(besides: taken)
        self.skeleton = skeleton
    }

    /// An instructor's form comes first, because its files may have the names of a starter's.
    private static func known(besides taken: [Form]) -> [Form] {
        let own: [Form] = taken.filter { $0.custom != nil }
        let others: [Form] = Form.builtIn.filter { form in
            form.program != nil && !own.contains { $0.files[0] == form.files[0] }
        }
        // The course may take a form with a year.
        return own + others.map { form in taken.first { $0.custom == nil && $0.folder == form.folder } ?? form }
    }

    static func file(_ name: String, belongsTo form: Form) -> Bool {
        !name.hasSuffix("_test.go") && form.files.contains { fnmatch($0, name, 0) == 0 }
    }

    func isSource(_ name: String) -> Bool { known.contains { Self.file(name, belongsTo: $0) } }

    /// A file of the skeleton, by its path below `Labs`.
    func handedOut(_ path: String) -> Data? {
        edited.contains(path) ? nil : FileManager.default.contents(atPath: "\(skeleton)/\(path)")
    }

    /// The files of a form's starter, by their names.
    func starter(of form: Form) -> [String: Data] {
        guard let folder = form.starter.map({ "\(skeleton)/\($0)" }) else { return [:] }
        let names: [String] = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.filter { Self.file($0, belongsTo: form) }.reduce(into: [:]) {
            $0[$1] = FileManager.default.contents(atPath: "\(folder)/\($1)")
        }
    }
}
