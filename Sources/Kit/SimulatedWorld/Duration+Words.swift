import Foundation

extension Duration {
    /// The seconds, as people read them in a report: at most one digit after the point.
    public var inSeconds: String { (self / .seconds(1)).formatted(.number.precision(.fractionLength(0...1))) }

    /// The whole milliseconds, as people read them.
    public var inMilliseconds: String { "\(Int((self / .milliseconds(1)).rounded()))" }
}
