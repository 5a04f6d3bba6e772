import Foundation
import Lab2Raft
import LabHarness

/// One measured figure.
struct Figure: Encodable {
    let name: String
    let value: Double
    let unit: String
    /// What it takes at least, where that is known.
    var least: Double?
}

/// `labs bench`: how fast the simulation runs the solution, how fast histories are checked, and how fast the graders
/// are. Figures are medians.
func bench(_ arguments: inout Arguments) throws {
    let graders = try arguments.option("--graders")
    let json = try arguments.option("--json") ?? jsonFile(namedBy: "BENCH_JSON")
    let lab = try arguments.option("--lab")
    let html = try arguments.option("--html")
    let isFloorOnly = arguments.flag("--floor")
    try arguments.finish()
    var figures: [Figure]
    switch lab {
    case _ where isFloorOnly: figures = try floorFigures()
    case nil:
        let growth = Growth()
        figures = try floorFigures() + idleCluster() + loadedCluster() + hundredGroups() + growth.figures + histories()
        if let html {
            let page = Page(title: "How fast the simulation is", sections: [growth.plot.section])
            try page.text.write(toFile: html, atomically: true, encoding: .utf8)
        }
        if let graders { figures += try suite(of: graders) }
        figures.append(Figure(name: "peak memory of the bench", value: Memory.peakMegabytes(of: .this), unit: "MB"))
    case "Lab5": figures = try lab5Figures(html: html)
    case "Lab6"? where html != nil, "Lab7"? where html != nil:
        throw CommandError("there is no page with plots of \(lab!): leave out --html.", status: 2)
    case "Lab6": return try writeJSON(["figures": readCosts()], to: json)
    case "Lab7": return try writeJSON(["figures": availability()], to: json)
    case "Lab8": figures = try curpFigures(html: html)
    case let lab?:
        throw CommandError("there is no bench of \(lab) alone; there are some of Lab5, Lab6, Lab7 and Lab8.", status: 2)
    }
    for figure in figures {
        let name = figure.name.padding(toLength: 52, withPad: " ", startingAt: 0)
        print(name + String(format: "%12.2f ", figure.value) + figure.unit)
    }
    try writeJSON(["figures": figures], to: json)
}

/// Five servers with nothing to do: heartbeats, for an hour.
private func idleCluster() -> [Figure] {
    func hour(stage: Stage?) -> BenchRun {
        measure(servers: 5, stage: stage, limit: .seconds(4000)) { cluster in
            try await cluster.checkOneLeader()
            try await cluster.sleep(for: .seconds(3600))
        }
    }
    let run = medianRun { _ in hour(stage: nil) }
    let checked = medianRun { _ in hour(stage: .persistence) }
    return [
        Figure(
            name: "idle cluster of 5, checks take", value: 100 * (checked.wall / run.wall - 1), unit: "% more"),
        Figure(name: "idle cluster of 5, virtual per wall second", value: run.virtualSeconds / run.wall, unit: "s/s"),
    ]
}

/// Five servers with a new command every two milliseconds, in clusters that live for two seconds.
private func loadedCluster() -> [Figure] {
    func runs(_ repetition: Int, stage: Stage?) -> BenchRun {
        let runs = (0..<10).map { number in
            measure(servers: 5, stage: stage, seed: UInt64(10 * repetition + number), limit: .seconds(60)) { cluster in
                let leader = try await cluster.checkOneLeader()
                for number in 0..<500 {
                    _ = cluster.submit("command \(number)", to: leader)
                    try await cluster.sleep(for: .milliseconds(2))
                }
            }
        }
        return runs.reduce(BenchRun()) { $0 + $1 }
    }
    let run = medianRun { runs($0, stage: nil) }
    let checked = medianRun { runs($0, stage: .persistence) }
    return [
        Figure(
            name: "loaded cluster of 5, checks take", value: 100 * (checked.wall / run.wall - 1), unit: "% more"),
        Figure(name: "loaded cluster of 5, virtual per wall second", value: run.virtualSeconds / run.wall, unit: "s/s"),
        Figure(name: "loaded cluster of 5, RPCs", value: Double(run.rpcs) / run.wall, unit: "RPCs/s"),
        Figure(name: "loaded cluster of 5, commands committed", value: Double(run.commits) / run.wall, unit: "/s"),
    ]
}

/// All tests, one seed each, in the built bundle: the wall time of the processes, one after the other for each lab and
/// then for all labs at once, as the soak runs them.
private func suite(of bundle: String) throws -> [Figure] {
    let numbers = Set(try CourseLab.all().map(\.number)).sorted()
    let labs = try numbers.map { lab in
        Figure(
            name: "all \(lab) tests, one seed each, one process",
            value: try seconds(of: Grader(bundle: bundle, lab: lab), processes: 1), unit: "s")
    }
    let cores = ProcessInfo.processInfo.activeProcessorCount
    return labs + [
        Figure(name: "all tests, one seed each, one process", value: labs.reduce(0) { $0 + $1.value }, unit: "s"),
        Figure(
            name: "all tests, one seed each, \(cores) cores",
            value: try seconds(of: Grader(bundle: bundle), processes: cores + 1), unit: "s"),
    ]
}

/// How long a grader takes for one seed of each test: the median of five times.
private func seconds(of grader: Grader, processes: Int) throws -> Double {
    let clock = ContinuousClock()
    let times = try (0..<5).map { _ in
        let start = clock.now
        try grader.run(processes: processes, environment: ["LAB_SEEDS": "1"])
        return (clock.now - start) / .seconds(1)
    }
    return times.sorted()[2]
}
