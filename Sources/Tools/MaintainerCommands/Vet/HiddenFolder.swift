import Foundation
import GradePolicy

/// A folder of hidden tests, which is built as one target.
struct HiddenFolder {
    let path: String
    let name: String
    /// The labs under test, taken from the prefix of the folder's name, or else of its class names.
    let labs: [String]

    /// The folder's path under Tests/Hidden, the only place where SwiftPM builds hidden tests.
    var pathInKit: String { Kit.path("Tests/Hidden/\(name)") }

    /// The folder itself, or its subfolders if it only collects them, as Tests/Hidden does.
    /// - Throws: `CommandError` if there are no tests, or they belong to no lab.
    static func all(in path: String) throws -> [HiddenFolder] {
        let folder: URL = URL(fileURLWithPath: path).resolvingSymlinksInPath()
        let files: [String] = (FileManager.default.subpaths(atPath: folder.path) ?? [])
            .filter { $0.hasSuffix(".swift") && $0 != "NewFolders.swift" }
        guard !files.isEmpty else {
            throw CommandError("\(path) is not a folder with Swift files. Name a folder of hidden tests.", status: 2)
        }
        if files.allSatisfy({ $0.contains("/") }), LabName.lab(of: folder.lastPathComponent) == nil {
            let names: Set<String> = Set(files.map { String($0.prefix { $0 != "/" }) })
            return try names.sorted().map { try HiddenFolder(folder.appendingPathComponent($0)) }
        }
        guard !"\(Kit.root)/Tests/Hidden/".hasPrefix(folder.path + "/") else {
            throw CommandError("put the tests into a folder of their own, such as Tests/Hidden/Lab2AExam.", status: 2)
        }
        return [try HiddenFolder(folder)]
    }

    private init(_ folder: URL) throws {
        path = folder.path
        name = folder.lastPathComponent
        let classes: [Substring] = Kit.swiftSources(in: path).flatMap { $0.matches(of: /class\s+(\w+)/).map(\.1) }
        labs = LabName.lab(of: name).map { [$0] } ?? Set(classes.compactMap(LabName.lab)).sorted()
        guard !labs.isEmpty, name.wholeMatch(of: /[A-Za-z_]\w*/) != nil else {
            throw CommandError(
                "rename \(path): begin with its part, and use only letters and digits, as in Lab2AExam.", status: 2)
        }
        for lab in labs { try Kit.check(lab: lab) }
    }

    /// - Throws: `CommandError` if the kit has other tests under this name.
    func isInKit() throws -> Bool {
        guard FileManager.default.fileExists(atPath: pathInKit) else { return false }
        guard Kit.swiftSources(in: pathInKit).sorted() == Kit.swiftSources(in: path).sorted() else {
            throw CommandError("\(pathInKit) differs from \(path). Remove or rename one of them.", status: 2)
        }
        return true
    }
}
