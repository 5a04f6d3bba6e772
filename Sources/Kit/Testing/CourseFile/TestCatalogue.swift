import Foundation
import GradePolicy

/// The parts and tests of a kit, read from its folders and sources, so that nothing has to be built.
package struct TestCatalogue {
    /// A test, as its source declares it.
    package struct Test {
        /// Such as `Lab2A`. For a hidden test of no part, the name of its folder.
        package let part: String
        package let method: String
        /// The first paragraph of its documentation comment.
        package fileprivate(set) var summary: String
        package let isHidden: Bool
        /// The classes that its file declares or extends above it.
        fileprivate var classes: [String] = []

        /// The name that identifies the test in a course file.
        package var key: String { "\(TestName.target(ofFolder: part))/\(method)" }
    }

    private let kit: String
    private let hidden: [String]
    /// The name of the lab's folder for each part: `Tests/Lab2Raft/2A` holds the graders of `Lab2A`.
    package let folders: [String: String]

    /// - Parameter hidden: folders of hidden tests outside the kit.
    package init(kit: String, hidden: [String] = []) {
        self.kit = kit
        self.hidden = hidden
        let pairs = Self.contents("\(kit)/Tests").flatMap { lab -> [(String, String)] in
            guard let track = LabName(startOf: lab)?.track, !lab.hasSuffix("Tests") else { return [] }
            return Self.contents("\(kit)/Tests/\(lab)").compactMap { LabName(track.rawValue + $0) }
                .map { ($0.description, lab) }
        }
        folders = Dictionary(pairs) { first, _ in first }
    }

    /// The parts that students see, in order.
    package var parts: [String] { folders.keys.sorted() }
    /// All labs and parts, in order.
    package var names: [String] { Set(parts + parts.compactMap(LabName.lab)).sorted() }

    /// The folder of a part's graders, relative to the kit.
    package func graders(of part: String) -> String {
        "Tests/\(folders[part, default: ""])/\(LabName(part)?.folder ?? "")"
    }

    /// Whether `labs play` works with a part, or with some part of a lab.
    package func canPlay(_ name: String) -> Bool {
        folders.contains { $0.hasPrefix(name) && !name.isEmpty && !Self.contents("\(kit)/Sources/\($1)/Play").isEmpty }
    }

    /// The folder of the puzzles, relative to the kit.
    package static let puzzleFolder: String = "Sources/Puzzles"

    /// The file of each puzzle, by number.
    package var puzzleFiles: [Int: String] {
        let pairs = Self.contents("\(kit)/\(Self.puzzleFolder)").compactMap { name -> (Int, String)? in
            guard name.hasSuffix(".edit"), let number = Int(name.dropLast(".edit".count)), number > 0 else {
                return nil
            }
            return (number, "\(Self.puzzleFolder)/\(name)")
        }
        return Dictionary(pairs) { first, _ in first }
    }

    /// The tests of Raft that several labs run, each under the scenario's own name.
    package var sharedScenarios: [Test] {
        Self.contents("\(kit)/Tests").flatMap { lab in
            Self.tests(below: "\(kit)/Tests/\(lab)/MIT", target: "", isHidden: false)
        }
    }

    /// Reads all tests, including those in `Tests/Hidden`.
    package func tests() -> [Test] {
        var visible = parts.flatMap(releasedTests)
        // A test without a doc comment takes its description from the shared scenario of the same name.
        let scenarios: [Test] = sharedScenarios
        for index in visible.indices where visible[index].summary.isEmpty {
            visible[index].summary = scenarios.first { $0.method == visible[index].method }?.summary ?? ""
        }
        return visible + hiddenTests()
    }

    func hiddenTests() -> [Test] {
        let own: String = "\(kit)/Tests/Hidden"
        let inFolders: [Test] = hiddenFolders.flatMap { path, target in
            Self.tests(below: path, target: target, isHidden: true).map { test in
                // `LAB_ONLY` selects a folder of Tests/Hidden by its own name.
                let folder: String = String(path.trimmingPrefix("\(own)/"))
                guard test.part == target, TestName.target(ofFolder: folder) == target else { return test }
                return Test(part: folder, method: test.method, summary: test.summary, isHidden: true)
            }
        }
        let loose: [Test] = Self.tests(below: own, target: "HiddenTests", isHidden: true) { !$0.contains("/") }
        return inFolders + loose + parts.flatMap(unreleasedTests)
    }

    private func releasedTests(of part: String) -> [Test] {
        Self.tests(below: "\(kit)/\(graders(of: part))", target: "\(part)Tests", isHidden: false) { !$0.contains("/") }
    }

    /// The tests in subfolders of a part's folder. They share its target, but a release leaves them out.
    private func unreleasedTests(of part: String) -> [Test] {
        Self.tests(below: "\(kit)/\(graders(of: part))", target: "\(part)Tests", isHidden: true) { $0.contains("/") }
    }

    /// The names of the tests that students have. Every test that is not known to be public is hidden.
    package func publicTests(among lines: [SurveyLine]) -> Set<String> {
        Set(parts.flatMap { part in publicTests(of: part, among: lines.filter { $0.test.hasPrefix("\(part)Tests.") }) })
    }

    private func publicTests(of part: String, among lines: [SurveyLine]) -> [String] {
        let folder: String = graders(of: part)
        guard !lines.isEmpty, let paths = FileManager.default.subpaths(atPath: "\(kit)/\(folder)") else { return [] }
        // The target has only released files.
        if paths.allSatisfy({ !$0.contains("/") && $0.hasSuffix(".swift") }) { return lines.map(\.test) }
        let declared: Set<String> = Set(
            releasedTests(of: part).flatMap { test in test.classes.map { "\(part)Tests.\($0)/\(test.method)" } })
        // Neither sign suffices: a hidden test may call a released helper, and a declaration may be commented out.
        return lines.filter { line in
            guard declared.contains(line.test), let pieces = line.file?.components(separatedBy: "/\(folder)/")
            else { return false }
            return pieces.dropFirst().last?.contains("/") != true
        }.map(\.test)
    }

    /// Each folder of hidden tests once, with a target's name that no other tests have.
    package var hiddenFolders: [(path: String, target: String)] {
        func resolved(_ path: String) -> String { URL(fileURLWithPath: path).resolvingSymlinksInPath().path + "/" }
        let own: [String] = Self.contents("\(kit)/Tests/Hidden").map { "\(kit)/Tests/Hidden/\($0)" }
            .filter { (try? FileManager.default.contentsOfDirectory(atPath: $0)) != nil }
        // The tests in these folders are built anyway.
        var built: [String] = (["Tests/Hidden"] + parts.map(graders)).map { resolved("\(kit)/\($0)") }
        built += own.map(resolved)
        let others: [String] = hidden.filter { path in
            defer { built.append(resolved(path)) }
            return !built.contains(where: resolved(path).hasPrefix)
        }
        var taken: Set<String> = Set(parts.map { "\($0)Tests" })
        return (own + others).map { path in
            let name: String = TestName.target(
                ofFolder: URL(fileURLWithPath: path).standardizedFileURL.lastPathComponent)
            var (target, number): (String, Int) = (name, 1)
            while !taken.insert(target).inserted {
                number += 1
                target = "\(name)_\(number)"
            }
            return (path, target)
        }
    }

    /// The description of the test that a source file declares with this name; nil if there is none.
    package static func summary(of test: String, in file: String) -> String? {
        let tests = tests(in: file, target: String(test.prefix { $0 != "." }), isHidden: false)
        return tests.first { $0.method == TestName(test).method && !$0.summary.isEmpty }?.summary
    }

    private static func contents(_ path: String) -> [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []).sorted()
    }

    /// - Parameter isWanted: whether to read a file, given its path relative to `folder`.
    private static func tests(
        below folder: String, target: String, isHidden: Bool, where isWanted: (String) -> Bool = { _ in true }
    ) -> [Test] {
        let files = (FileManager.default.subpaths(atPath: folder) ?? []).filter { $0.hasSuffix(".swift") }
        return files.filter(isWanted).sorted().flatMap {
            tests(in: "\(folder)/\($0)", target: target, isHidden: isHidden)
        }
    }

    private static func tests(in file: String, target: String, isHidden: Bool) -> [Test] {
        var tests = [Test]()
        var classes: [String] = []
        var comment = [String]()
        for bytes in FileManager.default.contents(atPath: file).map([UInt8].init)?.lines ?? [] {
            let line = String(decoding: bytes, as: UTF8.self)
            if line.hasPrefix("///") {
                comment.append(String(line.dropFirst(4)))
                continue
            }
            // Stop before a comment or a string.
            let code: Substring = line.prefix { $0 != "/" && $0 != "\"" }
            let words: [Substring] = code.split { !isInName($0) }
            for (keyword, name) in zip(words, words.dropFirst()) {
                if ["class", "extension"].contains(keyword), name.first?.isUppercase == true {
                    classes.append(String(name))
                }
                guard keyword == "func", name.hasPrefix("test"),
                    code[name.endIndex...].filter({ !$0.isWhitespace && $0 != "`" }).hasPrefix("()")
                else { continue }
                tests.append(
                    Test(
                        part: TestName("\(target).\(classes.last ?? "")/\(name)").coursePart, method: String(name),
                        summary: comment.prefix { !$0.isEmpty }.joined(separator: " "), isHidden: isHidden,
                        classes: classes))
            }
            comment = []
        }
        return tests
    }

    private static func isInName(_ character: Character) -> Bool {
        character.isLetter || character.isNumber || character == "_"
    }
}

extension [UInt8] {
    /// The lines that can hold a declaration of a class or a test, without their indentation. Lines in the bodies are
    /// most of a file, and are indented further.
    fileprivate var lines: [ArraySlice<UInt8>] {
        split { $0 == 0x0a || $0 == 0x0d }.compactMap { line in
            let text = line.drop { $0 == 0x20 || $0 == 0x09 }
            return line.count - text.count < 8 || text.starts(with: "func".utf8) ? text : nil
        }
    }
}
