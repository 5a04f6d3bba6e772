import Foundation

extension String {
    /// Like `contains`, but it compares bytes, which is many times faster.
    package func includes(_ word: String) -> Bool { withCString { strstr($0, word) != nil } }
}
