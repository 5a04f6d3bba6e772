import Foundation

/// `labs bench --lab Lab5`: what proposers of one instance do to each other, and how long clients at three sites wait
/// for a write.
/// - Parameter html: the file for a page with both; nil for none.
func lab5Figures(html: String?) throws -> [Figure] {
    let (plot, times) = (proposersPlot(), WriteTimes.all())
    if let html {
        let page = Page(title: "Lab 5: Paxos, measured", sections: [plot.section, WriteTimes.section(times)])
        try page.text.write(toFile: html, atomically: true, encoding: .utf8)
    }
    let duels = plot.curves.flatMap { curve in
        zip(plot.xs, curve.values).compactMap { count, value in
            value.map { Figure(name: "\(count) proposers, \(curve.name)", value: $0, unit: "round trips") }
        }
    }
    let waits = times.flatMap { times in
        times.values.enumerated().map { Figure(name: "\(times.name), at R\($0)", value: $1, unit: "round trips") }
    }
    return duels + waits
}
