import CourseFile
import Experiments
import Foundation
import GradePolicy
import PlayProtocol
import RunRecord

/// Builds the graders with the engine of `labs play`, and asks them for the state after some moves.
package final class PlayEngine: @unchecked Sendable {
    // @unchecked: the lock protects all variables.

    private let graders: String?
    private let lock: NSRecursiveLock = NSRecursiveLock()
    private var file: MovesFile
    private var process: PlayProcess?
    /// Whether the engine must still find the test's failing run or the time at which the player takes over.
    private var findsMoment: Bool = false
    /// The value of `--servers`.
    private var askedServers: Int?
    private var firstOutlook: String?

    /// The game's starting configuration and any moves loaded from a file. Missing settings, such as the takeover time,
    /// are filled in after the first build.
    package var game: MovesFile { lock.withLock { file } }

    /// A description of the original test's failure, determined after the first build.
    package var outlook: String? { lock.withLock { firstOutlook } }

    init(_ game: MovesFile, graders: String?) {
        file = game
        self.graders = graders
    }

    /// Starts a game on a new cluster, using a prebuilt executable.
    package convenience init(_ game: MovesFile, program: String, variables: [String: String]) {
        self.init(game, graders: program)
        process = PlayProcess(bundle: program, test: "", variables: variables)
    }

    /// Takes `LAB [--seed S] [--servers N]`, `TEST --seed S [--at TIME]` or `FILE [--at TIME]`, and `--graders`.
    package convenience init(_ arguments: inout Arguments) throws {
        let seed = try FailedRun.seed(in: arguments.option("--seed"))
        let servers = try arguments.number("--servers", in: PlayStart.serverCounts)
        let at = try arguments.option("--at").map { text in
            guard let time = ReplayOptions.nanoseconds(text) else {
                throw CommandError("--at \(text) is not understood: write a time such as 12.3s or 450ms.", status: 2)
            }
            return time
        }
        let graders = try arguments.option("--graders")
        let words = try arguments.rest()
        guard words.count == 1, let name = words.first else {
            throw CommandError("name one lab, such as Lab2, one test and its seed, or one file.", status: 2)
        }
        func refuse(_ options: KeyValuePairs<String, Bool>, for what: String) throws {
            guard let option = options.first(where: \.value)?.key else { return }
            throw CommandError("\(option) does not apply to \(what). Leave it out.", status: 2)
        }
        var start = PlayStart(lab: name, servers: servers, seed: seed ?? 1, profile: .chosen)
        if LabName(name) != nil {
            try refuse(["--at": at != nil], for: "a new cluster")
            let catalogue = TestCatalogue(kit: Kit.root)
            guard catalogue.canPlay(name) || !catalogue.names.contains(name) else {
                let labs: [String] = catalogue.names.filter { LabName.lab(of: $0) == $0 && catalogue.canPlay($0) }
                throw CommandError("\(name) cannot be played. These can: \(labs.joined(separator: ", ")).", status: 2)
            }
            self.init(MovesFile(start: start), graders: graders)
            askedServers = servers
            return
        }
        if MovesFile.isMeant(at: name) {
            try refuse(["--seed": seed != nil, "--servers": servers != nil, "--at": at != nil], for: "saved moves")
            self.init(try MovesFile(named: name), graders: graders)
            return
        }
        if name.hasSuffix(".json") || FileManager.default.fileExists(atPath: name) {
            try refuse(["--seed": seed != nil], for: "a run file")
            let run = try RunFile(named: name)
            start = PlayStart(lab: name, seed: run.seedNumber, profile: run.profile ?? .chosen)
            start.test = run.test
            start.choices = run.choices
        } else if seed == nil {
            throw CommandError("\(name) is neither a lab nor a file. If it is a test, add its --seed.", status: 2)
        }
        try refuse(["--servers": servers != nil], for: "a test")
        start.test = start.test ?? name
        start.at = at
        self.init(MovesFile(start: start), graders: graders)
        findsMoment = true
    }

    /// Builds the graders, and replaces the process. Until then, the old one answers.
    /// - Throws: `CommandError`, with status 3 if they do not build.
    package func build(_ note: ProgressNote) throws {
        defer { note.end() }
        var start = game.start
        var variables = ["LAB_PLAY": "1"]
        // Every edit triggers a rebuild, so for a new cluster build only its lab and any labs in the user's LAB_ONLY.
        let only = ProcessInfo.processInfo.environment["LAB_ONLY"] ?? ""
        if start.test == nil, let lab = LabName.lab(of: start.lab), !only.contains(lab) { variables["LAB_ONLY"] = lab }
        let solution = try PreparedSolution(for: start.test ?? start.lab, graders: graders, with: variables, note) {
            if let name = start.test { return [try TestLookup.find(name, in: $0)] }
            // The engine runs inside a test, replacing its body. For a new cluster, any test will do.
            return try Grader(bundle: $0, lab: LabName.lab(of: start.lab)).listedTests()
        }
        let (bundle, test): (String, String) = (solution.bundle, solution.tests[0])
        if start.test != nil { (start.test, start.lab) = (test, TestName(test).coursePart) }
        try lock.withLock {
            let isFirst = process == nil
            process = PlayProcess(bundle: bundle, test: test)
            guard isFirst else { return }
            var request = PlayRequest(MovesFile(start: start))
            request.findsMoment = findsMoment
            do {
                let reply = try send(request)
                start = reply.start
                firstOutlook = reply.outlook
                if let askedServers, askedServers > 1, reply.view.machines.count(where: \.isServer) == 1 {
                    throw CommandError("\(start.lab) always has one server. Leave out --servers.", status: 2)
                }
            } catch is PlayProcess.Death where start.test != nil && start.at == nil {
                start.at = try momentOfDeath(of: test, seed: start.seed, in: bundle, note)
            } catch is PlayProcess.Death {
                // `play` reports the crash later.
            }
            file.start = start
        }
    }

    /// Finds the takeover time for a run that kills its process. The engine cannot search such a run, but an ordinary
    /// run of the graders records the time of the crash.
    private func momentOfDeath(of test: String, seed: String, in bundle: String, _ note: ProgressNote) throws -> UInt64
    {
        let run = try RecordedRun(reading: Array(recordRun(of: test, seed: seed, in: bundle, note)))
        return UInt64(clamping: (run.failure?["t"]?.number ?? 0) - 1_000_000)
    }

    private func send(_ request: PlayRequest) throws -> PlayReply {
        guard let process else { throw CommandError("the graders are not built yet.") }
        let reply = try process.send(request)
        if let problem = reply.problem { throw CommandError(problem, status: 2) }
        return reply
    }

    /// The state after some moves. If lab code ends the process, it is the state before that move, with a failure.
    package func play(_ moves: [String], wantsRecord: Bool = true, wantsEveryView: Bool = false) throws -> PlayReply {
        try lock.withLock {
            var request = PlayRequest(MovesFile(start: file.start, moves: moves))
            request.wantsRecord = wantsRecord
            request.wantsEveryView = wantsEveryView
            do {
                return try send(request)
            } catch let death as PlayProcess.Death {
                guard ![0, 1, 2].contains(death.status) else {
                    let advice = "Build the graders with LAB_PLAY=1, or leave out --graders."
                    throw CommandError("the graders cannot play. \(advice)\n\(death.output)", status: 2)
                }
                let made = death.move.flatMap { moves.indices.contains($0) ? Array(moves[..<$0]) : nil }
                var reply =
                    try made.map { try play($0, wantsRecord: wantsRecord, wantsEveryView: wantsEveryView) }
                    ?? PlayReply(start: file.start)
                let isBlocked = death.status == PlayProcess.Death.statusOfBlocked
                let cause =
                    isBlocked
                    ? "blocked the thread. Check for a semaphore, a lock, sleep() or an endless loop without an await."
                    : "crashed the whole process. Typical causes are an index out of range and unwrapping nil."
                let when = made.map { "In move \($0.count + 1), '\(moves[$0.count])'," } ?? "Before the first move,"
                let report = "\(when) the code under test \(cause)\n\n\(death.output)"
                reply.failure = .init(kind: isBlocked ? "blocked" : "crashed", report: report)
                reply.offers = []
                return reply
            }
        }
    }

    /// Switches a new cluster to another part of the same lab.
    /// - Throws: `CommandError` if that is not possible. The part is then unchanged.
    package func change(toPart part: String) throws {
        try lock.withLock {
            var start = file.start
            guard start.test == nil, LabName(part)?.lab == LabName.lab(of: start.lab) else {
                throw CommandError("only a new cluster can change to another part, and only within its lab.")
            }
            start.lab = part
            file.start = try send(PlayRequest(MovesFile(start: start))).start
        }
    }

    package func end() { lock.withLock { process?.end() } }
}

extension MovesFile {
    /// Reads a file that the user has named.
    init(named path: String) throws {
        do { try self.init(contentsOf: path) } catch let problem as Problem {
            throw CommandError(problem.description, status: 2)
        }
        guard let stored = StoredProfile(start.profile), stored.isRetired else { return }
        note("note: \(path) was saved with an old version of the tests, so its moves may now lead to another run.")
    }
}
