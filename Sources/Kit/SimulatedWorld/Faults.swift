import LabRPC
import Simulation

/// Everything that goes wrong in a run besides what its scenario does, and how long things take, as the seed chooses.
/// One value: `World` begins and ends it, and all of it is printed with a failure.
package struct Faults: Sendable {
    /// The travel time of every message.
    package var latency: ClosedRange<Duration>
    /// Whether the network is in MIT's unreliable mode.
    package var isUnreliable = false
    /// How much faster or slower than true time a server's clock may run.
    let clockDrift: Double
    /// How long the harness's service may take for an entry, once in four; nil if it takes no time, or the service is
    /// the solution's own. While it does, other tasks of the server run, as they would on a real machine.
    package var applyPause: Duration?
    /// What else goes wrong; nil in a lab without weather.
    package var weather: Weather?

    /// - Parameters:
    ///   - seed: decides all of it.
    ///   - book: who knows better than the seed; nil in an ordinary run.
    package init(seed: UInt64, choices book: ChoiceBook? = nil) {
        var choices = ChoiceStream(seed: seed, purpose: "options", in: book)
        let slowest: [Duration] = [.milliseconds(1), .milliseconds(1), .milliseconds(3), .milliseconds(10)]
        latency =
            .microseconds(100)...slowest[Int(choices.next(below: UInt64(slowest.count), about: ChoiceTopic("latency")))]
        let drifts = [0, 0, 0.001, 0.01]
        clockDrift = drifts[Int(choices.next(below: UInt64(drifts.count), about: ChoiceTopic("clocks")))]
        applyPause = choices.chance(0.5, about: ChoiceTopic("service")) ? .milliseconds(2) : nil
    }

    /// What the network does to messages while nothing goes wrong with them.
    package var reliable: Conditions {
        .reliable(latency: latency.lowerBound == latency.upperBound ? .constant(latency.lowerBound) : .uniform(latency))
    }

    /// The rate of one server's clock.
    func clockRate(using choices: inout ChoiceStream) -> Double {
        guard clockDrift > 0 else { return 1 }
        return 1 + Double.random(in: -clockDrift...clockDrift, using: &choices)
    }
}

extension Faults: CustomStringConvertible {
    package var description: String {
        let (fastest, slowest) = (latency.lowerBound.milliseconds, latency.upperBound.milliseconds)
        return [
            isUnreliable ? "unreliable network" : "reliable network",
            "messages take \(fastest == slowest ? "\(fastest)" : "\(fastest) to \(slowest)") ms",
            clockDrift == 0 ? "no clock drift" : "clock drift up to ±\(clockDrift * 100) %",
            applyPause.map { "a service that takes up to \(Int($0.milliseconds)) ms for an entry" },
            weather?.name,
        ].compactMap(\.self).joined(separator: ", ")
    }
}

extension Duration {
    fileprivate var milliseconds: Double { Double(wholeNanoseconds) / 1e6 }
}

/// What goes wrong all through a run, whatever its scenario does.
package struct Weather: Sendable, Equatable {
    /// What the report says of it.
    package let name: String
    /// The probability that a request arrives twice.
    var duplication = 0.0
    /// Extra time that each request waits.
    var requestDelay: ClosedRange<Duration>?
    /// The probability that a reply is held back for a long time.
    var replyHold = 0.0
    /// The probability that a server crashes right after a reply has left it, which arrives all the same.
    var crashAfterReply = 0.0
    /// The probability that a server loses its power right after a save.
    var crashAfterSave = 0.0
    /// The longest time that a server stays down.
    var longestOutage = Duration.milliseconds(100)
    /// Whether partitions last for seconds, in scenarios that part servers, and there are some in those that don't.
    package private(set) var hasLongPartitions = false

    /// Whether clients may have to wait for seconds in it.
    package var isSlow: Bool {
        requestDelay != nil || replyHold > 0 || crashAfterReply > 0 || crashAfterSave > 0 || hasLongPartitions
    }

    fileprivate init(_ name: String) { self.name = name }

    private init(_ name: String, _ change: (inout Weather) -> Void) {
        self.init(name)
        change(&self)
    }

    /// Nothing but what the test does.
    package static let fair = Weather("nothing else goes wrong")

    /// Requests arrive twice.
    package static let duplicates = Weather("three requests in ten arrive twice") { $0.duplication = 0.3 }

    /// Requests and replies overtake each other.
    package static let reordering = Weather("requests wait up to 40 ms, one reply in ten is late") {
        $0.requestDelay = .zero ... .milliseconds(40)
        $0.replyHold = 0.1
    }

    /// Servers lose their power right after they saved something, in the middle of a snapshot too.
    /// - Parameter probability: how often a save ends so.
    package static func powerFailures(_ probability: Double) -> Weather {
        Weather("servers crash right after a save") {
            $0.crashAfterSave = probability
            $0.longestOutage = .milliseconds(300)
        }
    }

    /// Servers crash right after an answer has left, or lose their power right after a save.
    /// - Parameter probability: how often an answer or a save ends so.
    package static func crashes(_ probability: Double) -> Weather {
        Weather("servers crash right after a reply or a save") {
            $0.crashAfterReply = probability
            $0.crashAfterSave = probability
        }
    }

    /// Partitions last for seconds.
    package static let longPartitions = Weather("partitions last up to 6 s") { $0.hasLongPartitions = true }
}

extension World {
    /// Lets a weather begin that the seed chooses: seeds take turns, so that a few of them run each test in every
    /// weather.
    /// - Parameters:
    ///   - weathers: what there is to choose from.
    ///   - isTimed: whether the scenario measures speed, and so can't have weather that makes clients wait.
    package func begin(oneOf weathers: [Weather], isTimed: Bool) {
        let turn = Int((seed &- 1) % UInt64(weathers.count))
        let weather = weathers[stream(for: "weather").decide(turn, below: weathers.count, about: .unnamed)]
        begin(isTimed && weather.isSlow ? .fair : weather)
    }

    /// Replaces the fault profile with the faults of an adversary.
    /// - Parameter name: what the report says of them.
    package func beginFaults(named name: String) { begin(Weather(name)) }

    private func begin(_ weather: Weather) {
        faults.weather = weather
        network.conditions.duplication = weather.duplication
        network.conditions.requestDelay = weather.requestDelay ?? network.conditions.requestDelay
        network.conditions.replyHold = weather.replyHold
        network.conditions.repliesOutliveServers = weather.crashAfterReply > 0
        nemesis.crashAfterReply = weather.crashAfterReply
        nemesis.crashAfterSave = weather.crashAfterSave
        nemesis.longestOutage = weather.longestOutage
    }

    /// Ends every fault between machines: nobody crashes any more or stands still, no message is held or lost, and all
    /// links among them are up.
    package func endFaults(among machines: [Int]) {
        nemesis.rest()
        messages.endAll()
        network.conditions = faults.reliable
        for machine in machines {
            endFaultsOfTime(on: machine)
            network.setSlowdown(1, of: machine)
            for other in machines { network.setLink(from: machine, to: other, isUp: true) }
        }
    }
}
