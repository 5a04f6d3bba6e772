import Bookkeeping
import CourseFile
import Foundation
import GradePolicy

extension Graders {
    /// The graders of some parts.
    /// - Parameter hidden: the code of their hidden tests, which can import more of the kit.
    init(of parts: Set<String>, isolating isolated: String?, and hidden: String, in kit: String) throws {
        let catalogue = TestCatalogue(kit: kit)
        let labs: [CourseLab] = try Self.labs(of: parts, and: hidden, in: kit)
        let tests: [String] =
            catalogue.parts.filter(parts.contains).map(catalogue.graders) + labs.map { "Tests/\($0.name)/MIT" }
        let own: [String] =
            Self.folders(of: labs, plays: hidden.contains("import LabPlay")) + tests
            + (isolated.map(Self.isolationFolders) ?? [])
        self.init(folders: own + Self.modules(importedBy: own, and: hidden, in: kit), in: kit)
    }

    /// The labs that some parts and their hidden tests need.
    static func labs(of parts: Set<String>, and hidden: String, in kit: String) throws -> [CourseLab] {
        let catalogue = TestCatalogue(kit: kit)
        let all: [CourseLab] = try CourseLab.all()
        let named: [CourseLab] = all.filter { lab in
            parts.contains { catalogue.folders[$0] == lab.name } || hidden.contains("import \(lab.name)")
        }
        return CourseLab.closure(of: named, in: all).sorted { $0.name < $1.name }
    }

    private static func isolationFolders(of lab: String) -> [String] {
        ["CGuest", "IsolationGuest", "IsolationHost"].map { "Sources/Kit/Grading/\($0)" }
            + ["Guest", "Isolation", "StandIn"].map { "Sources/\(lab)/\($0)" }
    }

    /// The labs' own folders that judge a solution, apart from their tests.
    /// - Parameter plays: whether saved moves are replayed.
    static func folders(of labs: [CourseLab], plays: Bool) -> [String] {
        let own: [String] = ["Contract", "Rules", "Grading", "Solution"] + (plays ? ["Play"] : [])
        return labs.flatMap { lab in own.map { "Sources/\(lab.name)/\($0)" } }
    }

    /// The folders of the kit's modules that some folders or some further code import, directly or not.
    static func modules(importedBy folders: [String], and code: String = "", in kit: String) -> [String] {
        func entries(_ folder: String) -> [String] {
            ((try? FileManager.default.contentsOfDirectory(atPath: "\(kit)/\(folder)")) ?? []).map { "\(folder)/\($0)" }
        }
        let all: [String] = entries("Sources/Kit").flatMap(entries)
        // These are linked into every test program, whether or not any code imports them.
        let linked: [String] = ["CDeterministicHashing", "CPlatform", "CTestRunner"]
        var found: Set<String> = []
        var names: Set<String> = imports(in: code).union(linked)
        var unread: [String] = folders
        repeat {
            for data in GradeRecord.Basis.code(in: kit, unread) {
                names.formUnion(imports(in: String(decoding: data, as: UTF8.self)))
            }
            unread = all.filter { names.contains(URL(filePath: $0).lastPathComponent) && found.insert($0).inserted }
        } while !unread.isEmpty
        return found.sorted()
    }

    private static func imports(in code: String) -> Set<String> {
        // Splitting bytes is many times faster than matching a regular expression.
        let names: [String] = code.utf8.split(separator: UInt8(ascii: "\n")).compactMap { line in
            let words = line.split(maxSplits: 3) { $0 <= UInt8(ascii: " ") }.drop { $0.first == UInt8(ascii: "@") }
            return words.first?.elementsEqual("import".utf8) == true
                ? words.dropFirst().first.flatMap(String.init) : nil
        }
        return Set(names)
    }
}
