import Experiments
import Foundation
import PlayProtocol
import RunRecord

/// `labs replay`: runs one seed of a test, or reads a record, and shows the run.
/// - Returns: the status to exit with: 0 if the run passed, 1 if it failed, 3 if the graders don't build.
func replay(_ arguments: inout Arguments) throws -> Int32 {
    let options = try ReplayOptions(&arguments)
    let bytes = try options.file.map { try record(in: $0, options) } ?? runRecorded(options)
    let run: RecordedRun
    do {
        run = try RecordedRun(reading: Array(bytes))
    } catch let error as RecordedRun.Malformed {
        // A JSON file was probably meant as a run file, so prefer the error from parsing it as one.
        if let file = options.file, file.hasSuffix(".json") { _ = try RunFile(named: file) }
        throw CommandError("\(options.file ?? "the record"): \(error)", status: 2)
    }
    try options.expectMachines(in: run)
    try options.write(.trace) { Array(bytes) }
    try options.write(.html) { RunPage(of: Array(bytes)).html }
    try options.write(.shiviz) { Array(ShiVizLog.text(of: run).utf8) }
    try options.write(.perfetto) { PerfettoTrace.json(of: run) }
    if let request = options.variables {
        print(([headline(of: run, options)] + variables(in: run, request, options)).joined(separator: "\n"))
    } else if options.outputs.isEmpty || options.filter != nil || options.showsAll {
        print(text(of: run, options), terminator: "")
    } else {
        print(headline(of: run, options))
        for (output, path) in options.outputs.sorted(by: { $0.value < $1.value }) { print("\(output.what): \(path)") }
    }
    options.runFile?.noteAnyChange(to: run.failure?["kind"]?.text)
    return run.failure == nil ? 0 : 1
}

private func record(in file: String, _ options: ReplayOptions) throws -> Data {
    guard MovesFile.isMeant(at: file) else { return try Data(contentsOf: URL(fileURLWithPath: file)) }
    return try SavedMoves(at: file, graders: options.graders).record()
}

private func text(of run: RecordedRun, _ options: ReplayOptions) -> String {
    let filter = options.filter ?? RecordFilter()
    let text = ColumnText(run, width: Terminal.width, isColoured: Terminal.isColoured, only: filter.machines)
    let warnings = run.verdict?["warnings"]?.list ?? []
    let departures: [String] = (Conformance(verdict: run.verdict?.fields)?.departures ?? [])
        .prefix(Conformance.mostShown).flatMap { [""] + $0.paragraphs.flatMap(Terminal.paragraph) }
    let findings =
        warnings.flatMap { words(for: $0, isWarning: true) } + (run.failure.map { words(for: $0) } ?? []) + departures
    var events = text.lines(filter)
    // Each event begins with its time.
    if !events.contains(where: { $0.first?.isNumber == true }) { events = ["No event matches."] }
    // Limit the output to one screen only on a terminal, and only if the user has not selected part of the run.
    if Terminal.isOutput, !options.showsAll, filter.last == nil, filter.times == RecordFilter().times,
        events.count > 5 * Terminal.height
    {
        let time = (run.failure ?? warnings.first)?["t"]?.number.map(UInt64.init(clamping:))
        events = screenful(of: text, filter, until: time, height: max(15, Terminal.height - findings.count - 6))
    }
    let entries: [String] = filter.index.map { run.entries(at: $0, on: filter.machines) } ?? []
    events += entries.isEmpty ? [] : [""] + entries.flatMap(Terminal.paragraph)
    return ([headline(of: run, options)] + events + findings).joined(separator: "\n") + "\n"
}

/// The stored properties of the chosen servers.
private func variables(in run: RecordedRun, _ request: VariablesRequest, _ options: ReplayOptions) -> [String] {
    guard let variables = run.verdict?["variables"], let time = variables["t"]?.number.map(UInt64.init(clamping:))
    else {
        return ["There are no variables, because the run crashed or blocked its process."]
    }
    let servers: Set<String> = options.filter?.machines ?? []
    let lines: [String] = (variables["lines"]?.list ?? []).compactMap(\.text).filter { line in
        servers.isEmpty || servers.contains { line.hasPrefix($0 + ":") || line.hasPrefix($0 + ".") }
    }
    let heading: String =
        "Your variables at \(seconds(time))\(time < request.nanoseconds ? ", when the run ended" : ""):"
    let absent: [String] = (servers.isEmpty ? run.servers.map(\.name) : servers.sorted()).compactMap { name in
        guard !lines.contains(where: { $0.hasPrefix(name + ":") || $0.hasPrefix(name + ".") }) else { return nil }
        guard run.servers.contains(where: { $0.name == name }) else {
            return "\(name) is not a server, so its variables are not read."
        }
        let last: RecordEvent? = run.events.last {
            $0.machine == name && $0.time <= time && [.start, .crash].contains($0.kind)
        }
        return last?.kind == .start ? "\(name) has no variables that can be shown." : "\(name) was not running."
    }
    return [heading] + (lines + absent).flatMap(Terminal.paragraph)
}

/// As many of the last events before a given time as fit on the screen.
private func screenful(of text: ColumnText, _ filter: RecordFilter, until time: UInt64?, height: Int) -> [String] {
    var filter = filter
    filter.times = 0...(time ?? .max)
    filter.last = height
    var count = height
    var lines = text.lines(filter)
    // An event can take several lines.
    while lines.count > height, count > 1 {
        count = max(1, min(count - 1, count * height / lines.count))
        filter.last = count
        lines = text.lines(filter)
    }
    let end = time.map { " until \(seconds($0))" } ?? ""
    return ["This run is long, so only its last events\(end) are shown. --all shows everything."] + lines
}

func seconds(_ nanoseconds: UInt64) -> String { String(format: "%.6f s", Double(nanoseconds / 1000) / 1e6) }

private func headline(of run: RecordedRun, _ options: ReplayOptions) -> String {
    let test = run.header["test"]?.text ?? "a run"
    // Identify a shrunk run by its file, because the seed alone does not reproduce it.
    let origin = options.shrunk ?? "seed \(run.header["seed"]?.text ?? "?")"
    let end =
        run.failure.map { "failed: \($0["kind"]?.text ?? "")" } ?? (run.verdict == nil ? "not finished" : "passed")
    return "\(test), \(origin), \(end)\n\(run.header["options"]?.text ?? "")\n"
}

/// A failure or a warning, as the report describes it.
private func words(for failure: RecordValue, isWarning: Bool = false) -> [String] {
    let section = failure["section"]?.text.map {
        "See \($0.first?.isNumber == true ? "section " : "")\($0) of \(failure["paper"]?.text ?? "the paper")."
    }
    let time = failure["t"]?.number.map { seconds(UInt64(clamping: $0)) } ?? ""
    let cited = [failure["severity"]?.text, failure["requirement"]?.text].compactMap(\.self).joined(separator: ", ")
    let kind = (isWarning ? "warning: " : "") + (failure["kind"]?.text ?? "")
    // The events do not show why a process crashed.
    let output: [String] = kind == "crashed" ? (failure["picture"]?.list ?? []).compactMap(\.text) : []
    return ["", "\(time)  \(kind)\(cited.isEmpty ? "" : " (\(cited))")"]
        + [failure["message"]?.text, failure["question"]?.text, section].compactMap(\.self).flatMap(Terminal.paragraph)
        + output.map { "  " + $0.escaped }
}

private func runRecorded(_ options: ReplayOptions) throws -> Data {
    let note = ProgressNote()
    defer { note.end() }
    _ = try FailedRun.seed(in: options.seed)
    let solution = try PreparedSolution(forTest: options.test!, graders: options.graders, note)
    return try recordRun(
        of: solution.tests[0], seed: options.seed, in: solution.bundle, shrunk: options.shrunk,
        environment: options.variables?.environment ?? [:], note)
}

/// Runs and records a seed in a separate process.
/// - Parameters:
///   - test: `Target.Class/method`.
///   - bundle: the built graders.
///   - shrunk: the file of the run, if the seed alone doesn't make it.
/// - Returns: the lines of the record.
package func recordRun(
    of test: String, seed: String, in bundle: String, shrunk: String? = nil,
    environment: [String: String] = [:], _ note: ProgressNote
) throws -> Data {
    let folder: TemporaryFolder = try TemporaryFolder()
    defer { folder.remove() }
    _ = try FailedRun.seed(in: seed)
    note.sayAndLog("running \(test), seed \(seed)")
    let (_, output) = try Shell.run(
        [bundle, test],
        environment: [
            "LAB_TRACE": folder.path, "LAB_SEED": seed, "LAB_RESULTS": "", "LAB_PICTURES": "", "LAB_EVENTS": "",
            "LAB_REPLAY": shrunk ?? "",
        ].merging(environment) { $1 })
    let files = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    guard let file = files.first(where: { $0.hasSuffix(".jsonl") }) else {
        throw CommandError("\(test) wrote no record. Its output was:\n\(output.suffix(2000))", status: 2)
    }
    return try Data(contentsOf: folder.url(of: file))
}
