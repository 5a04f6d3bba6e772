import Experiments
import Foundation
import GradePolicy

/// What `labs explore` keeps for its next call: a corpus for each test, and a run file for each kind of violation.
struct ExploreFolder {
    private struct CorpusFile: Codable {
        let version: Int
        let corpus: Corpus
    }

    private static let version: Int = 1

    let path: String

    /// Creates the folder now, so that a long search does not end with nowhere to save its results.
    init(_ path: String) throws {
        self.path = path
        try? FileManager.default.createDirectory(atPath: "\(path)/corpus", withIntermediateDirectories: true)
        guard FileManager.default.isWritableFile(atPath: "\(path)/corpus") else {
            throw CommandError(
                "\(path) cannot be written: run the command in a folder that you can write to.", status: 2)
        }
    }

    /// - Returns: an empty corpus if none is saved.
    func corpus(of test: String) throws -> Corpus {
        let file = corpusFile(of: test)
        guard let data = FileManager.default.contents(atPath: file) else { return Corpus() }
        guard let saved = try? JSONDecoder().decode(CorpusFile.self, from: data), saved.version == Self.version else {
            throw CommandError("\(file) is damaged, or from a newer kit: delete it to start a new search.", status: 2)
        }
        return saved.corpus
    }

    func save(_ corpus: Corpus, of test: String) throws {
        let data = try JSONEncoder().encode(CorpusFile(version: Self.version, corpus: corpus))
        try data.write(to: URL(fileURLWithPath: corpusFile(of: test)), options: .atomic)
    }

    /// - Returns: the file's path.
    func save(_ run: RunFile) throws -> String {
        let file = "\(path)/\(Self.method(of: run.test))-\(run.rule).json"
        try run.write(to: file)
        return file
    }

    /// Repeats the saved runs of some tests.
    /// - Returns: one run that still fails for each kind of failure.
    func failingRuns(of tests: [String], in bundle: String) throws -> [Explorer.Violation] {
        var violations: [Explorer.Violation] = []
        for (_, run) in KeptFailures(in: path).runs where tests.contains(run.test) {
            let outcome = try run.repeated(in: bundle)
            guard let failure = outcome.failure, failure.rule != Citation.notJudgedKind,
                !violations.contains(where: { $0.failure.rule == failure.rule })
            else { continue }
            violations.append(
                .init(
                    test: run.test, experiment: run.experiment, failure: failure, steps: outcome.steps,
                    profile: run.profile ?? .chosen))
        }
        return violations
    }

    private func corpusFile(of test: String) -> String { "\(path)/corpus/\(Self.method(of: test)).json" }

    private static func method(of test: String) -> Substring { test.split(separator: "/").last ?? test[...] }
}
