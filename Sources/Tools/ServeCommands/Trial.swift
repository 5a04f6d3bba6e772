import BuildLayout
import LiveClients
import LiveSupport

/// Smoke-tests a newly built solution on a throwaway cluster, so that an unfinished one gets advice instead of
/// time-outs. Correctness is left to the graders and `--check`.
struct Trial {
    /// Generous, because a busy machine must not make a finished solution look unfinished.
    private static let patience: Duration = .seconds(15)

    private let lab: ServedLab
    private let program: String

    init(of lab: ServedLab, program: String) {
        self.lab = lab
        self.program = program
    }

    func run() throws {
        let note = ProgressNote()
        note.say("trying \(lab.name)")
        defer { note.end() }
        let settings = ServerSettings(lab: lab.name, options: lab.defaults)
        do {
            try LocalCluster.temporary(program: program, settings: settings, run)
        } catch let error as CommandError where error.status == 1 {
            throw unfinished(String(error.message.dropLast()), pass: lab.lab)
        }
    }

    private func run(on cluster: LocalCluster) throws {
        func expect(_ problem: String, pass needed: CourseLab, _ holds: () throws -> Bool) throws {
            let found = try retry(for: Self.patience) {
                try cluster.checkForCrashes()
                return (try? holds()) == true ? true : nil
            }
            if found == nil { throw unfinished(problem, pass: needed) }
        }
        func stores(_ value: String) throws -> Bool {
            let client = try RedisClient(to: cluster.addresses[0], timeout: Self.patience)
            return try client.ask("SET", value, value) == .text("OK") && client.ask("GET", value) == .text(value)
        }
        let base = lab.needed[0]
        try expect("its servers elect no leader", pass: base) { cluster.leader != nil }
        try expect("a GET does not return what a SET wrote", pass: lab.lab) { try stores("before") }
        cluster.stop()
        for id in cluster.servers.indices { try cluster.restart(id) }
        try expect("a value does not survive a restart", pass: lab.lab) {
            try stores("after")
                && RedisClient(to: cluster.addresses[0], timeout: Self.patience).ask("GET", "before") == .text("before")
        }
    }

    private func unfinished(_ problem: String, pass needed: CourseLab) -> CommandError {
        CommandError(
            "\(lab.name) cannot be served yet: \(problem). Pass \(needed.number) first: "
                + SuggestedCommand(filter: needed.number, in: .ofLabs).line, status: 5)
    }
}
