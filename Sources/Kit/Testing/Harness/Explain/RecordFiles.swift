import BuildLayout
import Foundation
import KitSupport
import RunRecord

/// Writes a run's record for `LAB_TRACE`, and its timeline for `LAB_PICTURES`.
enum RecordFiles {
    static let kit: KitVersion = KitVersion(ofKit: LabEnvironment.kit)

    /// Creates an output folder before the first test runs.
    /// - Parameters:
    ///   - folder: nil if the variable is not set.
    ///   - name: the variable that names it.
    /// - Throws: `Problem` if it cannot be created.
    static func prepare(_ folder: String?, as name: String) throws {
        guard let folder else { return }
        // Read this now, because a crashing process cannot run git.
        _ = kit
        try? FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        guard access(folder, W_OK) == 0 else {
            throw Problem("\(name)=\(folder) is not a writable folder and can't be created: name another folder.")
        }
    }

    /// Writes a run's record, if `LAB_TRACE` is set.
    static func save(_ result: RunResult, of test: String) throws {
        guard let folder = LabEnvironment.current.traces, let record = result.fullRecord(of: test) else { return }
        // `Data.write` would sync each file to the disk, which is too slow for thousands of runs.
        let file = fopen("\(folder)/\(name(of: result, test)).jsonl", "w")
        defer { if let file { fclose(file) } }
        guard let file, fwrite(record, 1, record.count, file) == record.count else {
            throw CocoaError(.fileWriteUnknown)
        }
    }

    /// The timeline of the failure that a terminal has shown last.
    static let latestTimeline: String = ".labs/failure.html"

    /// The page of a recorded run.
    static func timeline(of result: RunResult, _ test: String) -> Data {
        Data(RunPage(of: result.fullRecord(of: test) ?? []).html)
    }

    /// For example `Lab2ATests.ElectionTests.testReElection-0x2a`.
    static func name(of result: RunResult, _ test: String) -> String {
        "\(test.replacingOccurrences(of: "/", with: "."))-\(LabEnvironment.name(ofSeed: result.seed))"
    }
}

extension RunResult {
    /// The run's record, with the header line and the verdict line added.
    /// - Returns: lines of JSON; nil if the run was not recorded.
    package func fullRecord(of test: String) -> [UInt8]? {
        guard let recording else { return nil }
        let lines = RecordWriter()
        lines.line(.run, at: 0, on: nil) { line in
            line.append("version", .number(RecordWriter.version))
            line.append("test", .text(test))
            line.append("seed", .text(LabEnvironment.name(ofSeed: verdict.seed)))
            line.append("options", .text(evidence.options))
            line.append("profile", .text(LabEnvironment.current.profile.rawValue))
            line.append("kit", .text(RecordFiles.kit.description))
            line.append("replay", .text(SuggestedCommand.replay(test, verdict).storedLine))
        }
        lines.append(recording.record)
        lines.line(.verdict, at: nanoseconds(self.virtualSeconds), on: nil) { line in
            line.append("passed", .flag(failure == nil))
            line.append("digest", .text(verdict.digest))
            if let failure {
                let numbers = causes().map { [("causes", $0.lines), ("violation", $0.violation)] } ?? []
                var selection = numbers.map { ($0, RecordValue.list($1.map(RecordValue.number))) }
                if let restOfTest = verdict.restOfTest { selection.append(("afterwards", .text(restOfTest.sentence))) }
                if let later = verdict.restOfTest?.finding {
                    selection.append(("later", .fields(fields(of: later.failure, later.citation))))
                }
                if let variables = recording.variables { selection.append(("variables", variables.recordValue)) }
                line.append("failure", .fields(fields(of: failure, verdict.finding?.citation) + selection))
            }
            if let conformance = recording.conformance {
                line.append("conformance", conformance.recordValue { LabPage.of(test)?.reference(to: $0) })
            }
            if let requested = recording.requestedVariables { line.append("variables", requested.recordValue) }
            if !verdict.warnings.isEmpty {
                line.append("warnings", .list(verdict.warnings.map { .fields(fields(of: $0.failure, $0.citation)) }))
            }
        }
        return lines.bytes
    }

    /// The events that led to the failure; nil if the run passed, was not recorded or ended the process.
    func causes() -> Causes? {
        // A crash in Swift takes the record with it.
        guard var failure, failure.kind != .blocked, failure.kind != .crashed || TestedProgram.command != nil,
            let record = recordUntilFailure
        else { return nil }
        // The events of healthy servers would only distract.
        if let stall = recording?.conformance?.stall, recording?.hasService == false {
            failure.nodes = Array(stall.machines.prefix(1))
        }
        return Causes(
            in: record, of: .fields(fields(of: failure, nil) + [("isPrecursor", .flag(failure.kind.isPrecursor))]),
            after: recording?.conformance?.departures.first,
            isAtStep: failure.since == nil && failure.kind.rawValue != "undecided"
                && (failure.isOfRule || failure.severity == .safety || failure.isMisbehaviour),
            limit: LabEnvironment.current.events, isExplained: recording?.conformance?.stall?.exchange != nil,
            detail: evidence.isCourseTest ? .usual : verdict.runFile == nil ? .crashes : .notes)
    }

    /// When a problem began. A server can be stuck long before the test waits for it.
    private func start(of failure: LabFailure) -> VirtualTime? {
        guard failure.kind == self.failure?.kind, let stall = recording?.conformance?.stall else {
            return failure.since
        }
        return VirtualTime(nanoseconds: stall.since)
    }

    private func fields(of failure: LabFailure, _ citation: Citation?) -> [(String, RecordValue)] {
        // A failure can be detected long after it happened.
        let time = failure.lastEvent?.nanoseconds ?? nanoseconds(failure.virtualTime)
        return [
            ("kind", .text(failure.kind.rawValue)), ("t", .number(Int(time))),
            ("severity", .text(failure.severity.rawValue)), ("requirement", .optional(citation?.requirement)),
            ("requirementText", .optional(citation?.sentence)),
            ("since", .optional(start(of: failure).map { Int($0.nanoseconds) })),
            ("on", .list(failure.nodes.map { .text(evidence.name(of: $0)) })),
            ("term", .optional(failure.term)), ("index", .optional(failure.index)),
            ("message", .text(failure.message)), ("question", .optional(failure.question)),
            ("section", .optional(failure.section)), ("paper", .text(evidence.paper)),
            ("hints", .list(evidence.hints.map(RecordValue.text))),
            ("picture", .list(failure.picture.map(RecordValue.text))),
            ("messages", .list(failure.evidence.messages.map(RecordValue.number))),
            ("operations", .list(failure.evidence.operations.map(RecordValue.number))),
            ("subjects", .list(failure.evidence.subjects.map(RecordValue.text))),
            ("cause", .optional(failure.evidence.cause)),
        ]
    }
}
