import Foundation

extension Exam {
    private struct NamedTest: Decodable {
        let test: String
        let points: Int
    }

    /// Runs each test once on the skeleton. Its line of results says what the test is called and what it is worth.
    /// - Parameters:
    ///   - bundle: graders that were built without a submission.
    ///   - servers: the program that holds the servers, if they run in processes of their own.
    ///   - hiddenTargets: the test targets that only the instructor knows.
    ///   - file: a file to use for the results.
    /// - Throws: `Workshop.Problem` if the graders refuse to run, or have no tests.
    init(surveying bundle: String, servers: String, hiddenTargets: [String], file: String) throws {
        try? FileManager.default.removeItem(atPath: file)
        let listed = try Tool.run([bundle, "--list-tests"], environment: ["SWIFT_DETERMINISTIC_HASHING": "1"])
        let names = listed.output.split(separator: "\n").map(String.init).filter { $0.contains("/") }
        var (missing, said) = (names, listed.output)
        var found: [String: Int] = [:]
        while !missing.isEmpty {
            said = try Tool.run(
                [bundle, missing.joined(separator: ",")],
                environment: [
                    "SWIFT_DETERMINISTIC_HASHING": "1", "LAB_SEEDS": "1", "LAB_RESULTS": file, "LAB_SERVERS": servers,
                ],
                patience: .seconds(600)
            ).output
            let lines = ((try? String(contentsOfFile: file, encoding: .utf8)) ?? "").split(separator: "\n")
            let tests = lines.compactMap { try? JSONDecoder().decode(NamedTest.self, from: Data($0.utf8)) }
            for test in tests { found[test.test] = test.points }
            let left = missing.filter { found[$0] == nil }
            // A test that writes nothing is no grader, and has no points.
            if left.count == missing.count { break }
            missing = left
        }
        guard !found.isEmpty else {
            let reason = said.split(separator: "\n").last { $0.contains("error") } ?? "they have no tests."
            throw Workshop.Problem(sentence: "the graders don't run, so nothing can be graded: \(reason)")
        }
        self.init(
            tests: names.compactMap { name in
                let isHidden = hiddenTargets.contains(String(name.prefix { $0 != "." }))
                return found[name].map { Test(name: name, points: $0, isHidden: isHidden) }
            })
    }
}
