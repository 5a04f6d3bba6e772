import CourseFile
import Foundation
import GradePolicy

/// Finds the hidden tests that cannot change the results of some parts.
enum UnusedTests {
    /// The files of the hidden tests that are not built. A file that is built counts even if its own tests do not run,
    /// because it may hold a helper, or fail to compile with a submission.
    /// - Parameter asked: the value of `LAB_ONLY`. Package.swift selects targets by the same rules.
    static func files(in package: String, asked: [String]) -> Set<String> {
        func isAsked(_ name: String) -> Bool { asked.isEmpty || asked.contains(where: name.hasPrefix) }
        func files(in folder: String, areNested: Bool) -> [String] {
            Disk.swiftFiles(in: folder).filter { $0.dropFirst(folder.count + 1).contains("/") == areNested }
        }
        let catalogue: TestCatalogue = TestCatalogue(kit: package)
        let loose: [String] = files(in: "\(package)/Tests/Hidden", areNested: false)
        let targets: [(name: String, files: [String])] =
            catalogue.hiddenFolders.map { ($0.target, Disk.swiftFiles(in: $0.path)) } + [("HiddenTests", loose)]
        let hidden: [String] = targets.filter { !([$0.name] + $0.files.flatMap(classes)).contains(where: isAsked) }
            .flatMap(\.files)
        let unreleased: [String] = catalogue.parts.filter { !isAsked("\($0)Tests") }
            .flatMap { files(in: "\(package)/\(catalogue.graders(of: $0))", areNested: true) }
        return Set(hidden + unreleased)
    }

    private static func classes(in file: String) -> [String] {
        String(decoding: FileManager.default.contents(atPath: file) ?? Data(), as: UTF8.self)
            .matches(of: /class\s+(?=(\w+))/).map { String($0.1) }
    }
}
