import Foundation
import Simulation

/// The distribution from which each message's latency is drawn.
public enum Latency: Sendable, Equatable {
    /// A fixed latency.
    case constant(Duration)
    /// A latency that is uniformly distributed between two bounds.
    case uniform(ClosedRange<Duration>)
    /// At least `minimum`, with an exponential tail: most messages are fast, and a few are slow.
    case exponential(minimum: Duration, mean: Duration)
    /// A log-normal latency, as on wide-area links. A `sigma` of 0.3 gives little variation, and 1 gives a lot.
    case logNormal(median: Duration, sigma: Double)

    /// The travel time of one message, in nanoseconds.
    func draw(using choices: inout ChoiceStream, about topic: @autoclosure () -> ChoiceTopic = .unnamed) -> UInt64 {
        switch self {
        case .constant(let duration):
            return duration.wholeNanoseconds
        case .uniform(let range):
            return choices.nanoseconds(in: range, about: topic())
        case .exponential(let minimum, let mean):
            let spread = max(0, mean.inSeconds - minimum.inSeconds)
            return minimum.wholeNanoseconds + UInt64(-log(choices.unitInterval()) * spread * 1e9)
        case .logNormal(let median, let sigma):
            // The Box-Muller transform turns two uniform samples into a normally distributed one.
            let radius = (-2 * log(choices.unitInterval())).squareRoot()
            let normal = radius * cos(2 * .pi * choices.unitInterval())
            return UInt64(min(median.inSeconds * exp(sigma * normal) * 1e9, 1e18))
        }
    }
}

extension Duration {
    fileprivate var inSeconds: Double { Double(wholeNanoseconds) / 1e9 }
}

extension ChoiceStream {
    /// A number above 0 and at most 1.
    fileprivate mutating func unitInterval() -> Double {
        (Double(next() >> 11) + 1) * 0x1p-53
    }
}
