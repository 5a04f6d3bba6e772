import LabRPC
import Simulation

/// The faults and delays that the seed chooses for a run, in addition to the scenario's own. A failure report prints
/// them.
package struct Faults: Sendable {
    /// The travel time of every message.
    package var latency: ClosedRange<Duration>
    /// Whether the network is in MIT's unreliable mode.
    package var isUnreliable = false
    /// How much faster or slower than true time a server's clock may run.
    let clockDrift: Double
    /// The slowest and fastest clock rates set by a test, the adversary or a `labs play` user. The normal rate of 1 is
    /// ignored.
    private var chosenClockRates: ClosedRange<Double>?
    /// The harness's service pauses on one in four applied entries, for at most this long. The server's other tasks run
    /// meanwhile. Nil if the service never pauses, or if the solution provides the service.
    package var applyPause: Duration?
    /// Nil in a lab without fault profiles.
    package var profile: FaultProfile?

    /// - Parameter book: overrides the seed's choices; nil in an ordinary run.
    package init(seed: UInt64, choices book: ChoiceBook? = nil) {
        var choices = ChoiceStream(seed: seed, purpose: "options", in: book)
        let slowest: [Duration] = [.milliseconds(1), .milliseconds(1), .milliseconds(3), .milliseconds(10)]
        latency =
            .microseconds(100)...slowest[Int(choices.next(below: UInt64(slowest.count), about: ChoiceTopic("latency")))]
        let drifts = [0, 0, 0.001, 0.01]
        clockDrift = drifts[Int(choices.next(below: UInt64(drifts.count), about: ChoiceTopic("clocks")))]
        applyPause = choices.chance(0.5, about: ChoiceTopic("service")) ? .milliseconds(2) : nil
    }

    /// The network's conditions without any faults.
    package var reliable: Conditions {
        .reliable(latency: latency.lowerBound == latency.upperBound ? .constant(latency.lowerBound) : .uniform(latency))
    }

    /// The rate of one server's clock.
    func clockRate(using choices: inout ChoiceStream) -> Double {
        guard clockDrift > 0 else { return 1 }
        return 1 + Double.random(in: -clockDrift...clockDrift, using: &choices)
    }

    mutating func noteClock(rate: Double) {
        guard rate != 1 else { return }
        let range = chosenClockRates ?? rate...rate
        chosenClockRates = min(range.lowerBound, rate)...max(range.upperBound, rate)
    }
}

extension Faults: CustomStringConvertible {
    @_optimize(none)
    package var description: String {
        let fastest = latency.lowerBound.milliseconds
        let slowest = latency.upperBound.milliseconds
        return [
            isUnreliable ? "unreliable network" : "reliable network",
            "messages take \(fastest == slowest ? "\(fastest)" : "\(fastest) to \(slowest)") ms",
            clocks,
            applyPause.map { "a service that takes up to \(Int($0.milliseconds)) ms for an entry" },
            profile == .fair ? "no faults but the test's own" : profile?.name,
        ].compactMap(\.self).joined(separator: ", ")
    }

    @_optimize(none)
    private var clocks: String {
        let drift = clockDrift == 0 ? nil : "clock drift up to ±\(clockDrift * 100) %"
        guard let rates = chosenClockRates else { return drift ?? "no clock drift" }
        func percent(_ rate: Double) -> String {
            let text = "\((rate * 10_000).rounded() / 100)"
            return text.hasSuffix(".0") ? String(text.dropLast(2)) : text
        }
        let slowest = percent(rates.lowerBound)
        let fastest = percent(rates.upperBound)
        let range = slowest == fastest ? slowest : "between \(slowest) and \(fastest)"
        return (drift.map { "\($0), " } ?? "") + "some clocks set to \(range) % of the true speed"
    }
}

extension Duration {
    fileprivate var milliseconds: Double { Double(wholeNanoseconds) / 1e6 }
}

/// Faults that occur throughout a run, whatever its scenario does.
package struct FaultProfile: Sendable, Equatable {
    /// The description in reports.
    package let name: String
    /// The probability that a request arrives twice.
    var duplication = 0.0
    /// Extra time that each request waits.
    var requestDelay: ClosedRange<Duration>?
    /// The probability that a reply is held back for a long time.
    var replyHold = 0.0
    /// The probability that a server crashes right after sending a reply. The reply is still delivered.
    var crashAfterReply = 0.0
    /// The probability that a server loses its power right after a save.
    var crashAfterSave = 0.0
    /// The longest time that a server stays down.
    var longestOutage = Duration.milliseconds(100)
    /// Whether partitions last for seconds. Scenarios without partitions of their own then get some too.
    package private(set) var hasLongPartitions = false

    /// Whether clients may have to wait for seconds.
    package var isSlow: Bool {
        requestDelay != nil || replyHold > 0 || crashAfterReply > 0 || crashAfterSave > 0 || hasLongPartitions
    }

    fileprivate init(_ name: String) { self.name = name }

    private init(_ name: String, _ change: (inout FaultProfile) -> Void) {
        self.init(name)
        change(&self)
    }

    /// No faults beyond the scenario's own.
    package static let fair = FaultProfile("nothing else goes wrong")

    /// Requests arrive twice.
    package static let duplicates = FaultProfile("three requests in ten arrive twice") { $0.duplication = 0.3 }

    /// Requests and replies overtake each other.
    package static let reordering = FaultProfile("requests wait up to 40 ms, one reply in ten is late") {
        $0.requestDelay = .zero ... .milliseconds(40)
        $0.replyHold = 0.1
    }

    /// Servers lose power right after a save, even in the middle of taking a snapshot.
    /// - Parameter probability: the probability for each save.
    package static func powerFailures(_ probability: Double) -> FaultProfile {
        FaultProfile("servers crash right after a save") {
            $0.crashAfterSave = probability
            $0.longestOutage = .milliseconds(300)
        }
    }

    /// Servers crash right after a reply, or lose power right after a save.
    /// - Parameter probability: the probability for each reply and each save.
    package static func crashes(_ probability: Double) -> FaultProfile {
        FaultProfile("servers crash right after a reply or a save") {
            $0.crashAfterReply = probability
            $0.crashAfterSave = probability
        }
    }

    /// Partitions last for seconds.
    package static let longPartitions = FaultProfile("partitions last up to 6 s") { $0.hasLongPartitions = true }
}

extension World {
    /// Begins the fault profile that the seed selects. Consecutive seeds cycle through the profiles, so that a few
    /// seeds cover all of them. So do the secret seeds of `SeedList`, if the number of profiles divides 60.
    /// - Parameter isTimed: whether the scenario measures speed, which rules out the profiles that make clients wait.
    package func begin(oneOf profiles: [FaultProfile], isTimed: Bool) {
        let turn = Int((seed &- 1) % UInt64(profiles.count))
        let profile = profiles[stream(for: "weather").decide(turn, below: profiles.count, about: .unnamed)]
        begin(isTimed && profile.isSlow ? .fair : profile)
    }

    /// Replaces the fault profile with the faults of an adversary.
    /// - Parameter name: the description in reports.
    package func beginFaults(named name: String) { begin(FaultProfile(name)) }

    private func begin(_ profile: FaultProfile) {
        faults.profile = profile
        network.conditions.duplication = profile.duplication
        network.conditions.requestDelay = profile.requestDelay ?? network.conditions.requestDelay
        network.conditions.replyHold = profile.replyHold
        network.conditions.repliesOutliveServers = profile.crashAfterReply > 0
        nemesis.crashAfterReply = profile.crashAfterReply
        nemesis.crashAfterSave = profile.crashAfterSave
        nemesis.longestOutage = profile.longestOutage
    }

    /// Ends all crashes, pauses and message faults, and heals the links among these machines.
    package func endFaults(among machines: [Int]) {
        nemesis.rest()
        files?.faultsDidEnd()
        messages.endAll()
        network.conditions = faults.reliable
        for machine in machines {
            endTimingFaults(on: machine)
            network.setSlowdown(1, of: machine)
            for other in machines { network.setLink(from: machine, to: other, isUp: true) }
        }
    }
}
