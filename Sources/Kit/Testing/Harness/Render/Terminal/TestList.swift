import RunRecord

/// The tests that `swift test` was asked to run, as the terminal lists them.
struct TestList {
    let tests: [String]

    /// The step under which a test is listed.
    static func step(of test: String) -> LabPage.Step? {
        guard let page = LabPage.of(test) else { return nil }
        return page.steps.first { $0.number == StepSelection.number } ?? page.firstStep(running: test)
    }

    /// Such as `Lab2A, step 3: send heartbeats`. A test that is not a lab's own is listed under its class.
    static func heading(of test: String) -> String {
        guard TestName(test).part != nil else { return String(test.prefix { $0 != "/" }) }
        let part: String = TestName(test).coursePart
        return step(of: test).map { "\(part), step \($0.number): \($0.title)" } ?? part
    }

    /// Its rows, with the headings.
    var height: Int { tests.count + Set(tests.map(Self.heading)).count }
    var nameWidth: Int { tests.map { TestName($0).method.count }.max() ?? 0 }
}
