import GradePolicy

/// `labs determinism`: runs (test, seed) pairs all in one process, then each again in a process of its own while the
/// other cores are busy, and compares their digests.
func determinism(_ arguments: inout Arguments) throws {
    guard let bundle = try arguments.option("--graders") else {
        throw CommandError("--graders BUNDLE is missing. Run labs help determinism.", status: 2)
    }
    let text = try arguments.option("--pairs") ?? "200"
    guard let wanted = Int(text), wanted > 0 else {
        throw CommandError("--pairs \(text) is not a number of pairs; write a positive integer.", status: 2)
    }
    let lab = try arguments.option("--lab")
    try arguments.finish()
    let grader = Grader(bundle: bundle, lab: lab)
    let all = try grader.survey().filter { $0.points(in: .current, profile: .chosen) != nil }.map(\.test).sorted()
    guard !all.isEmpty else {
        throw CommandError("the course and the profile leave no tests of \(lab ?? "any lab").", status: 2)
    }
    // Evenly spaced, so that a small sample covers all labs.
    let count = min(wanted, all.count)
    let tests = (0..<count).map { all[$0 * all.count / count] }
    let seeds = (wanted - 1) / count + 1
    // Sort by seed first, so that truncating the list omits no test.
    let pairs = try grader.run(filter: tests.joined(separator: ","), environment: ["LAB_SEEDS": "\(seeds)"])
        .sorted { ($0.seed, $0.test) < ($1.seed, $1.test) }.prefix(wanted)
    let load = Load()
    try load.during {
        for pair in pairs {
            let again = try grader.run(filter: pair.test, environment: ["LAB_SEED": "\(pair.seed)"])
            guard again.map(\.digest) == [pair.digest] else {
                throw CommandError(
                    "\(pair.test) with seed \(pair.seed) was not deterministic: digest \(pair.digest), then "
                        + again.map(\.digest).joined(separator: ", ") + ".")
            }
        }
    }
    let covered = Set(pairs.map(\.test)).count
    print(
        "\(pairs.count) (test, seed) pairs of \(covered) tests ran again in fresh processes, with "
            + "\(load.cores == 1 ? "another core" : "\(load.cores) other cores") kept busy: all digests equal.")
}
