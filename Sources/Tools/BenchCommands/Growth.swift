/// How the simulator's speed changes with the number of servers, in RPCs a second on one core.
struct Growth {
    let figures: [Figure]
    let plot: Plot

    /// - Parameters:
    ///   - sizes: numbers of servers.
    ///   - name: the label of a size.
    init(of subject: String, sizes: [Int], name: (Int) -> String, run: (Int) -> BenchRun) {
        let speeds = sizes.map { size in
            let median = medianRun { _ in run(size) }
            return Double(median.rpcs) / median.wall
        }
        figures = zip(sizes, speeds).map { Figure(name: "\(name($0)), RPCs", value: $1, unit: "RPCs/s") }
        plot = Plot(
            title: "Simulated RPCs per second on one core", xName: "servers", yName: "RPCs/s", xs: sizes,
            curves: [Curve(name: subject, values: speeds)], limit: .infinity)
    }
}
