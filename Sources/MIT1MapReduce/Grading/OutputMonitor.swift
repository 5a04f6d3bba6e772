import Harness

/// Checks the lab's invariant: from the moment when anybody declares the job finished, its output equals that of a
/// sequential run.
final class OutputMonitor {
    /// One way in which the output differs from that of a sequential run.
    private struct Difference {
        let text: String
        /// The key whose line is wrong or missing, and the file that holds the wrong line.
        var key: String?
        var file: String?
        /// For missing lines, `text` without the example key, which may be unrelated to why a job is stuck.
        var summary: String?
    }

    private unowned let world: World
    private let job: Job
    private let files: SimulatedFiles
    private let calls: ApplicationCalls
    /// The first event that declared the job finished, in words.
    private var declaration: String?

    init(of job: Job, files: SimulatedFiles, calls: ApplicationCalls, in world: World) {
        self.job = job
        self.files = files
        self.calls = calls
        self.world = world
        files.didChange = { [weak self] in self?.filesDidChange(by: $0) }
    }

    /// How the output of an unfinished job differs from that of a sequential run; nil if it does not.
    var problem: String? { difference().map { $0.summary ?? describe($0) } }

    func coordinatorIsDone(on machine: Int) {
        declaration = declaration ?? "isDone() returned true at \(world.now)"
        check(
            .wrongOutput, on: machine, "isDone() returned true, but the output is not that of a sequential run.",
            question: """
                Do reduce tasks start only when all map tasks are complete, and read the file of each? Does a task \
                count as complete only when a worker has reported that very task, after writing its files? Does every \
                execution start with an empty file that no other worker uses?
                """)
    }

    func workerDidExit(on machine: Int) {
        let name: String = world.names[machine]
        // When only visible harm is checked, an early exit is tolerated and does not declare the job finished.
        if world.checks == .harmOnly, difference() != nil { return }
        declaration = declaration ?? "\(name) exited at \(world.now)"
        check(
            .earlyExit, on: machine, "\(name)'s run() returned, but the output is not yet that of a sequential run.",
            question: """
                Does a worker wait and ask again when all remaining tasks are in progress? It must stay, because one \
                of them may have to be executed again.
                """)
    }

    private func filesDidChange(by machine: Int) {
        guard let declaration else { return }
        check(
            .outputChanged, on: machine,
            "The output was correct when \(declaration), but \(world.names[machine]) has now changed it.",
            question: """
                A slow worker can still be executing a task that another has completed. Does each worker write to a \
                temporary file that no other worker uses, and rename it when it is complete? Are the task's inputs \
                still there?
                """)
    }

    private func check(_ kind: LabFailure.Kind, on machine: Int, _ event: String, question: String) {
        guard let difference = difference() else { return }
        let reducer: Int? = lastReduce(of: difference.key)?.machine
        world.violate(
            LabFailure(
                kind, nodes: [machine, reducer].compactMap(\.self).uniqued(),
                section: kind == .outputChanged ? "3.3" : "3.1", message: "\(event) \(describe(difference))",
                question: question, picture: history(of: difference.file)
            ).about([difference.key] + files.names(of: difference.file)))
    }

    // MARK: - Comparing

    /// Lines can be in any order and in any of the output files.
    private func difference() -> Difference? {
        var seen: [String: String] = [:]
        for file in job.outputs {
            for bytes in files.named[file]?.bytes.split(separator: UInt8(ascii: "\n")) ?? [] {
                let line: String = String(decoding: bytes, as: UTF8.self)
                let key: String = String(decoding: bytes.prefix { $0 != UInt8(ascii: " ") }, as: UTF8.self)
                guard let result = job.results[key] else {
                    let text: String =
                        "'\(file)' has the line \(quoted(line)), which does not begin with a key and a space."
                    return Difference(text: text, file: file)
                }
                guard line == "\(key) \(result)" else {
                    let text: String =
                        "'\(file)' has the line \(quoted(line)) instead of \(quoted("\(key) \(result)"))."
                    return Difference(text: text, key: key, file: file)
                }
                if let other = seen.updateValue(file, forKey: key) {
                    return Difference(text: "'\(key)' has a line in '\(other)', and again in '\(file)'.", file: file)
                }
            }
        }
        guard let key = job.results.keys.filter({ seen[$0] == nil }).min() else { return nil }
        let count: String = "\(job.results.count - seen.count) of \(counted(job.results.count, "key"))"
        let absent: [String] = job.outputs.filter { files.named[$0] == nil }
        let empty: String? = job.outputs.first { files.named[$0]?.bytes.isEmpty == true }
        let names: String = absent.prefix(3).joined(separator: ", ") + (absent.count > 3 ? " and others" : "")
        let note: String = absent.isEmpty ? "" : " Some output files do not exist: \(names)."
        return Difference(
            text: "The output has no line for \(count), such as '\(key)'.\(note)", key: key,
            file: absent.isEmpty ? empty : nil, summary: "The output has no line for \(count).\(note)")
    }

    // MARK: - Explaining

    /// Adds the key's last reduce call, which shows whether the mistake came before or after that call.
    private func describe(_ difference: Difference) -> String {
        guard let key = difference.key, let values = job.values[key] else { return difference.text }
        guard let call = lastReduce(of: key) else { return "\(difference.text) No worker has reduced '\(key)'." }
        let received: String =
            call.values.sorted() == values.sorted()
            ? "the correct values"
            : call.values.count == values.count
                ? "other values than the map calls emit"
                : "\(counted(call.values.count, "value")), but the inputs yield \(values.count)"
        let worker: String = world.names[call.machine]
        return "\(difference.text) \(worker) called reduce for '\(key)' at \(call.time) with \(received)."
    }

    private func lastReduce(of key: String?) -> ApplicationCalls.Call? { calls.reduces.last { $0.subject == key } }

    private func history(of name: String?) -> [String] {
        guard let name, let file = files.named[name] else { return [] }
        return ["The last changes of '\(name)':"]
            + file.history.sorted { $0.time < $1.time }.suffix(10).map { "  \($0.time)  \($0.event)" }
    }

    private func quoted(_ line: String) -> String {
        (line.count > 160 ? line.prefix(160) + "…" : line).debugDescription
    }
}
