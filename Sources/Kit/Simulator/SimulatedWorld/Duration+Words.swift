import Foundation

extension Duration {
    /// The duration in seconds, formatted with at most one decimal place.
    @_optimize(none)
    package var inSeconds: String { (self / .seconds(1)).formatted(.number.precision(.fractionLength(0...1))) }

    /// The duration in milliseconds, rounded to an integer.
    package var inMilliseconds: String { "\(Int((self / .milliseconds(1)).rounded()))" }
}
