import Foundation

/// A template for a text that mentions a seed. Making the text anew for each seed would slow short runs by 3%.
struct SeedText {
    /// The seed with which to make the template.
    static let placeholder = UInt64.max

    private let parts: [String]
    private let write: (UInt64) -> String

    /// - Parameters:
    ///   - text: has the placeholder in place of the seed.
    ///   - write: formats a seed as the text does.
    init(_ text: String, writing write: @escaping (UInt64) -> String) {
        parts = text.components(separatedBy: write(Self.placeholder))
        self.write = write
    }

    func naming(_ seed: UInt64) -> String {
        parts.joined(separator: write(seed))
    }
}
