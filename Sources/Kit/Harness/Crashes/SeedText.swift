import Foundation

/// A text that names a seed here and there, made once for all seeds of a test: to make a report takes a thirtieth of
/// what a short run takes.
struct SeedText {
    /// Stands for the seed until that is known.
    static let placeholder = UInt64.max

    private let parts: [String]
    private let write: (UInt64) -> String

    /// - Parameters:
    ///   - text: names the placeholder where it means the seed.
    ///   - write: how it writes seeds.
    init(_ text: String, writing write: @escaping (UInt64) -> String) {
        parts = text.components(separatedBy: write(Self.placeholder))
        self.write = write
    }

    func naming(_ seed: UInt64) -> String {
        parts.joined(separator: write(seed))
    }
}
