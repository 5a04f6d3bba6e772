import Foundation

/// `labs bench`: how fast the simulation runs the solution, how fast histories are checked, and how fast the graders
/// are. Figures are medians.
func bench(_ arguments: inout Arguments) throws {
    let graders = try arguments.option("--graders")
    let json = try arguments.option("--json")
    let lab = try arguments.option("--lab")
    let html = try arguments.page()
    let isFloorOnly = arguments.flag("--floor")
    try arguments.finish()
    var chosen: [any Benchmark.Type] = isFloorOnly ? [] : try benchmarks(of: lab)
    // A student at a terminal need not wait for the simulator's figures, but a script may read them.
    if json == nil, html == nil, isatty(STDOUT_FILENO) == 1, chosen.contains(where: { !$0.measuresSimulator }) {
        chosen.removeAll { $0.measuresSimulator }
    }
    var results: [BenchResult] = isFloorOnly || lab == nil ? [show(BenchResult(figures: try floorFigures()))] : []
    results += try chosen.map { show(try $0.run()) }
    if !isFloorOnly, lab == nil {
        let figures = try histories() + (graders.map(suite) ?? [])
        let memory = Figure(name: "peak memory of the bench", value: Memory.peakMegabytes(of: .this), unit: "MB")
        results.append(show(BenchResult(figures: figures + [memory])))
    }
    try writeJSON(["figures": results.flatMap(\.figures)], to: json)
    guard let html, !isFloorOnly else { return }
    let page = Page(title: "\(lab ?? "The simulator"), measured", sections: results.flatMap(\.sections))
    guard !page.sections.isEmpty else {
        throw CommandError("this benchmark has no plots. Leave out --html.", status: 2)
    }
    try page.text.write(toFile: html, atomically: true, encoding: .utf8)
}

/// Prints a result at once, because the next one can take minutes.
private func show(_ result: BenchResult) -> BenchResult {
    for figure in result.figures where !result.isPrinted {
        let name: String = figure.name.leftAligned(in: 52)
        print(name + String(format: "%12.2f ", figure.value) + figure.unit)
    }
    fflush(nil)
    return result
}

/// - Parameter number: such as `Lab5`; nil for the benchmarks that measure the simulator.
private func benchmarks(of number: String?) throws -> [any Benchmark.Type] {
    let all = try CourseLab.all().flatMap { lab in
        ["Benchmark", "SpeedBenchmark"].compactMap { suffix in
            (NSClassFromString("BenchCommands.\(lab.name)\(suffix)") as? any Benchmark.Type).map { (lab.number, $0) }
        }
    }
    let chosen = all.filter { number == nil ? $0.1.measuresSimulator : $0.0 == number }.map(\.1)
    guard let number, chosen.isEmpty else { return chosen }
    let names = Set(all.map(\.0)).sorted().joined(separator: ", ")
    throw CommandError("\(number) has no benchmark. Choose one of these labs: \(names).", status: 2)
}

/// Measures the wall time of all tests with one seed each: first lab by lab in one process, then all labs in parallel,
/// as a soak test runs them.
private func suite(of bundle: String) throws -> [Figure] {
    let numbers = Set(try CourseLab.all().filter { !$0.isOnTrack }.map(\.number)).sorted()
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
