import Foundation
import Synchronization

extension Array where Element: Sendable {
    /// Like `map`, but on all cores, because the static check mostly waits for the compiler.
    /// - Throws: the first error, in the order of the elements.
    func concurrentMap<Result: Sendable>(_ transform: @Sendable (Element) throws -> Result) throws -> [Result] {
        let results = Mutex<[Int: Swift.Result<Result, any Error>]>([:])
        DispatchQueue.concurrentPerform(iterations: count) { index in
            let result = Swift.Result { try transform(self[index]) }
            results.withLock { $0[index] = result }
        }
        return try results.withLock { results in try indices.compactMap { try results[$0]?.get() } }
    }
}
