import Simulation

/// A fault that is too slow for every run of a search. Only a few runs have one, so a seed adds such runs to its
/// others. They do not count against the search's budget.
package enum RareFault: CaseIterable, Sendable {
    /// Work stays unfinished for a minute, so that state which expires too early is missed.
    case longOutage
    /// The requests on two links to one server are late at once.
    case lateLinks

    package static let outage: Duration = .seconds(60)

    /// The faults that the runs of a seed must include. An outage costs as much as a small search.
    /// - Parameter budget: the search's steps for each seed.
    package static func due(in seed: UInt64, budget: Int) -> [RareFault] {
        seed % (budget < 25_000 ? 4 : 2) == 1 ? allCases : [.lateLinks]
    }

    /// The rare fault of a search's run, if it has one. A stream of its own leaves the run's other choices as they are.
    package init?(seed: UInt64, choices: ChoiceBook? = nil) {
        var stream: ChoiceStream = ChoiceStream(seed: seed, purpose: "rare faults", in: choices)
        guard let fault = Self.allCases.first(where: { _ in stream.chance(1.0 / 256) }) else { return nil }
        self = fault
    }
}

extension World {
    /// Gives a run the time for its rare fault, and as much again for a client that has backed off meanwhile.
    package func allowTimeForRareFault() { simulator.extendTimeLimit(by: RareFault.outage * 2) }
}
