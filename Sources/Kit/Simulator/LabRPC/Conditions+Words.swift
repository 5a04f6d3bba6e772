import Simulation

extension Conditions {
    /// A description of the current message faults; empty if there are none.
    @_optimize(none)
    var faults: String {
        [
            requestLoss > 0 ? "\(percent(requestLoss)) of the requests are lost" : nil,
            replyLoss > 0 ? "\(percent(replyLoss)) of the replies are lost" : nil,
            duplication > 0 ? "\(percent(duplication)) of the requests arrive twice" : nil,
            requestDelay.map { "requests wait up to \(milliseconds($0.upperBound))" },
            replyHold > 0 ? "\(percent(replyHold)) of the replies are late by seconds" : nil,
            arrivalInterval > .zero ? "messages arrive every \(milliseconds(arrivalInterval))" : nil,
            timerWait > .zero ? "messages arrive when timers fire" : nil,
        ].compactMap(\.self).joined(separator: ", ")
    }
}

extension Latency {
    /// A description of the latency, for reports.
    @_optimize(none)
    var words: String {
        switch self {
        case .constant(let duration): "messages take \(milliseconds(duration))"
        case .uniform(let range):
            "messages take \(milliseconds(range.lowerBound)) to \(milliseconds(range.upperBound))"
        case .exponential(_, let mean): "messages take \(milliseconds(mean)) on average"
        case .logNormal(let median, _): "half of the messages take more than \(milliseconds(median))"
        }
    }
}

private func percent(_ share: Double) -> String { "\(Int((share * 100).rounded())) %" }

private func milliseconds(_ duration: Duration) -> String {
    let tenths = (duration.wholeNanoseconds + 50_000) / 100_000
    return tenths % 10 == 0 ? "\(tenths / 10) ms" : "\(tenths / 10).\(tenths % 10) ms"
}
