import CourseFile
import RunRecord
import BuildLayout
import Foundation
import KitSupport

/// The steps on a lab's page, with the tests of each. Sources/Kit/MAINTAINING.md describes their format.
struct LabPage {
    struct Step {
        let number: Int
        let title: String
        /// The patterns of its `swift test --filter` commands.
        fileprivate var filters: [NSRegularExpression] = []
        /// The methods and classes that its paragraph "Tests" lists. If there are any, they narrow the filters.
        fileprivate(set) var names: [Substring] = []
        fileprivate var isMarked: Bool = false
        fileprivate(set) var expectedFailure: ExpectedFailure?
        /// The later step that adds the work without which this one's tests pass, but earn no points.
        fileprivate(set) var payingStep: Int?
        /// Its text up to its first command. The rest is about its tests, and may cite what a later step teaches.
        fileprivate var instructions: [Substring] = []
        fileprivate var text: [Substring] = []

        /// False if its tests still fail afterwards, or passed before. Such a step counts with the next.
        var makesTestsPass: Bool { !isMarked && expectedFailure == nil && !filters.isEmpty }

        /// The test's position among the tests of this step; nil if the step does not run it.
        func position(of test: String) -> Int? {
            let whole: NSRange = NSRange(location: 0, length: test.utf16.count)
            guard let filter = filters.first(where: { $0.firstMatch(in: test, range: whole) != nil }) else {
                return nil
            }
            let own: [Substring] = words(in: test)
            guard names.isEmpty else { return names.firstIndex(where: own.contains) }
            return words(in: filter.pattern).firstIndex(of: TestName(test).method) ?? .max
        }

        /// Whether it links to a lesson, or to an earlier step on the lesson's page.
        fileprivate func borrows(_ lesson: Lesson) -> Bool {
            instructions.joined(separator: " ").matches(of: /(\w+)\/HANDOUT\.md#step-(\d+)/).contains {
                LabName.lab(of: $0.1) == lesson.lab && Int($0.2) ?? .max <= lesson.step
            }
        }

        fileprivate func teaches(_ requirement: String) -> Bool {
            let pattern: String = "\\b\(NSRegularExpression.escapedPattern(for: requirement))\\b"
            return instructions.joined(separator: " ").range(of: pattern, options: .regularExpression) != nil
        }
    }

    /// The name of the lab's folder.
    let lab: String
    private(set) var steps: [Step] = []
    /// The first cells of the tables on its page of tests, among them the numbers of its own requirements.
    private let rowNames: Set<Substring>

    /// - Parameter tables: the text of its page of tests.
    init(lab: String, text: String, tables: String = "") {
        self.lab = lab
        rowNames = Set(
            tables.components(separatedBy: "\n").filter { $0.hasPrefix("| ") }
                .map { $0.dropFirst(2).prefix { $0 != " " } })
        var isInStep: Bool = false
        var isInList: Bool = false
        // Every test process reads a page, and splitting it by characters takes longer than a short test.
        for whole in text.replacingOccurrences(of: "\r\n", with: "\n").components(separatedBy: "\n") {
            let line: Substring = whole[...]
            if line.hasPrefix("##"), let step = Self.step(headed: line) {
                steps.append(step)
                isInStep = true
            } else if line.hasPrefix("## ") {
                isInStep = false
            }
            guard isInStep, let last = steps.indices.last else { continue }
            isInList = line.hasPrefix("**Tests:**") || isInList && !line.isEmpty && !line.hasPrefix("#")
            if isInList {
                let pieces: [Substring] = line.split(separator: "`", omittingEmptySubsequences: false)
                steps[last].names += stride(from: 1, to: pieces.count, by: 2).map { pieces[$0] }
            } else if line == "<!-- no new test passes -->" {
                steps[last].isMarked = true
            } else if let text = Self.text(ofComment: line, after: "fails with") {
                steps[last].expectedFailure = ExpectedFailure(text)
            } else if let text = Self.text(ofComment: line, after: "points need step") {
                steps[last].payingStep = Int(text)
            } else if let filter = Self.filter(in: line) {
                // The tutorial runs a test before its instructions too.
                if steps[last].filters.allSatisfy({ $0.pattern == filter.pattern }) {
                    steps[last].instructions = steps[last].text
                }
                steps[last].filters.append(filter)
            } else {
                steps[last].text.append(line)
                if steps[last].filters.isEmpty { steps[last].instructions.append(line) }
            }
        }
    }

    private static func step(headed line: Substring) -> Step? {
        let halves: [Substring] = line.drop { $0 == "#" }.split(separator: ":", maxSplits: 1)
        guard halves.count == 2, halves[0].hasPrefix(" Step "), let number = Int(halves[0].dropFirst(6)) else {
            return nil
        }
        return Step(number: number, title: halves[1].trimmingCharacters(in: .whitespaces))
    }

    private static func text(ofComment line: Substring, after words: String) -> Substring? {
        let (start, end): (String, String) = ("<!-- \(words) ", " -->")
        return line.hasPrefix(start) && line.hasSuffix(end) ? line.dropFirst(start.count).dropLast(end.count) : nil
    }

    private static func filter(in line: Substring) -> NSRegularExpression? {
        // Skip commands that are only mentioned in prose, where they appear between backticks.
        guard !line.contains("`"), let command = line.range(of: "swift test --filter ") else { return nil }
        let pattern: Substring = line[command.upperBound...].prefix { !$0.isWhitespace }.filter { $0 != "'" }[...]
        return try? NSRegularExpression(pattern: String(pattern))
    }

    /// The step after which a test must pass.
    func step(of test: String) -> Step? { steps.first { $0.makesTestsPass && $0.position(of: test) != nil } }

    /// The first step that runs a test, perhaps only to see it fail.
    func firstStep(running test: String) -> Step? { steps.first { $0.position(of: test) != nil } }

    /// The step whose command has run these tests: the one that `LAB_STEP` names, or else one that expects a failure
    /// and names its only test in its filter, as the tutorial does.
    func step(thatRan tests: [String], chosen: Int?) -> Step? {
        if let chosen { return steps.first { $0.number == chosen } }
        guard tests.count == 1, let first = firstStep(running: tests[0]) else { return nil }
        return first.expectedFailure != nil && first.names.isEmpty ? first : nil
    }

    /// A step's link and command. If it runs no tests, no summary can lead on from it, so the next step follows.
    func directions(to step: Step) -> [String] {
        let link: String = "  " + link(to: step)
        if let command = command(for: step) { return [link, command.line] }
        guard let next = steps.first(where: { $0.number > step.number }) else { return [link] }
        return [link, "Then go on with step \(next.number), \(next.title):"] + directions(to: next)
    }

    /// A step, preceded by those that count with it.
    func group(endingWith step: Step) -> [Step] {
        steps.prefix { $0.number < step.number }.reversed().prefix { !$0.makesTestsPass }.reversed() + [step]
    }

    /// The part that a step belongs to, such as `Lab2A`. A step that runs the whole lab continues the part before it.
    func part(of step: Step) -> String? {
        steps.prefix { $0.number <= step.number }.flatMap(\.filters).compactMap { LabName(startOf: $0.pattern) }
            .last { $0.isPart && $0.lab == LabName.lab(of: lab) }?.description
    }

    /// The step that teaches a requirement; nil if the test's own step is the one to read.
    func step(teaching citation: Citation, violatedIn test: String) -> Step? {
        guard let requirement = citation.requirement, let own = step(of: test), !own.teaches(requirement) else {
            return nil
        }
        let all: [Step] = steps.filter { $0.teaches(requirement) }
        let found: Step? = all.last { $0.number <= firstStep(running: test)?.number ?? 0 } ?? all.first
        // A stall is also what an unwritten step looks like, so it is no reason to go back.
        return citation.severity == .liveness && found?.number ?? 0 < own.number ? nil : found
    }

    /// Empty if no step cites the requirement, or if an earlier lab has already taught it.
    func numbersOfSteps(teaching citation: Citation) -> [Int] {
        guard let requirement = citation.requirement, rowNames.contains(requirement[...]) else { return [] }
        return steps.filter { $0.teaches(requirement) }.map(\.number)
    }

    /// Finds a lesson on this page's track. The pages of another track link to the steps that they borrow.
    func place(of lesson: Lesson) -> (page: LabPage, step: Step)? {
        let labs: [String] = Set(Self.folders.values).filter { LabName.isOnTrack($0) == LabName.isOnTrack(lab) }
            .sorted()
        if let page = labs.first(where: { LabName.lab(of: $0) == lesson.lab }).map(Self.page) {
            return page.steps.first { $0.number == lesson.step }.map { (page, $0) }
        }
        return labs.lazy.map(Self.page).compactMap { page in page.steps.last { $0.borrows(lesson) }.map { (page, $0) } }
            .first
    }

    func reference(to lesson: Lesson) -> String? {
        place(of: lesson).map { "The rule is taught in step \($1.number) of \($0.lab)." }
    }

    var path: String { TestedProgram.path("Sources/\(lab)/HANDOUT.md") }

    /// The step's heading, with the anchor that GitHub and editors give it.
    func link(to step: Step) -> String {
        let letters: String = step.title.lowercased().filter { $0.isLetter || $0.isNumber || " -_".contains($0) }
        return "\(path)#step-\(step.number)-\(letters.replacingOccurrences(of: " ", with: "-"))"
    }

    /// Nil if the step runs no tests.
    /// - Parameter test: one of its tests. If the step runs several parts, the command runs only that of this test.
    func command(for step: Step, including test: String? = nil) -> SuggestedCommand? {
        let patterns: [String] = step.filters.map(\.pattern)
        // A step may also repeat the tests of an earlier lab, and may end by running the whole lab.
        guard let pattern = patterns.first(where: { LabName.lab(of: $0) == LabName.lab(of: lab) }) ?? patterns.last
        else { return nil }
        guard !step.names.isEmpty || pattern.contains("/") else {
            return SuggestedCommand(filter: test.map { TestName($0).coursePart } ?? pattern)
        }
        let variables: [String] = ["\(StepSelection.variable)=\(step.number)"]
        return SuggestedCommand(variables: variables, filter: LabName(startOf: pattern)?.description ?? lab)
    }

    // MARK: - The kit's pages

    private static let folders: [String: String] = TestCatalogue(kit: LabEnvironment.kit).folders
    /// By folder. Only the tests' thread uses them.
    nonisolated(unsafe) private static var pages: [String: LabPage] = [:]

    /// Whether the kit has a part's tests. A release has a lab's whole page, but only the parts released so far.
    static func isReleased(_ part: String) -> Bool { folders[part] != nil }

    /// The page of one of the labs' own tests; nil for any other test. A page that is missing has no steps.
    static func of(_ test: String) -> LabPage? {
        // A solution of MIT's labs has not followed these steps.
        guard !ProgramTraits.current.isWrittenForMIT else { return nil }
        return TestName(test).part.flatMap(LabName.init(label:)).flatMap { folders[$0.description] }.map(page)
    }

    /// The path of the page of tests that lists a requirement, which may be of an earlier lab than the failed test.
    static func path(listing requirement: String) -> String? {
        guard let lab = LabName(label: requirement.prefix { $0 != "." })?.lab else { return nil }
        // A release can hold an earlier lab's pages without its tests, so `folders` may lack that lab.
        let all: [String] =
            (try? FileManager.default.contentsOfDirectory(atPath: "\(LabEnvironment.kit)/Sources")) ?? []
        return all.sorted().first { LabName.lab(of: $0) == lab && page(of: $0).rowNames.contains(requirement[...]) }
            .map { TestedProgram.path(pageOfTests(of: $0, in: LabEnvironment.kit)) }
    }

    private static func page(of lab: String) -> LabPage {
        if let page = pages[lab] { return page }
        func text(of file: String) -> String {
            (try? String(contentsOfFile: "\(LabEnvironment.kit)/\(file)", encoding: .utf8)) ?? ""
        }
        let page: LabPage = LabPage(
            lab: lab, text: text(of: "Sources/\(lab)/HANDOUT.md"),
            tables: text(of: pageOfTests(of: lab, in: LabEnvironment.kit)))
        pages[lab] = page
        return page
    }
}

private func words(in text: String) -> [Substring] { text.split { !$0.isLetter && !$0.isNumber && $0 != "_" } }
