import CRunOrder
import Experiments
import Foundation
import KitSupport

/// The runs that `labs grade` requests from this process: the seeds, and a secret for each pair of test and seed. The
/// harness returns a secret only if its run earns points, so a submission cannot forge a pass.
///
/// The order arrives through a pipe that is emptied and closed before any code of the submission runs. Code that can
/// read arbitrary memory could still find it; only `labs grade --isolate` prevents that.
package struct RunOrder: Decodable, Sendable {
    /// The seeds of every test, in order.
    package let seeds: [UInt64]
    /// The secrets of each test, one for each seed.
    private let proofs: [String: [String]]

    /// The run that `labs checkoff` wants recorded instead. See `RunCapture`.
    package let capture: Experiment?

    /// The secret of a run; nil if that run was not requested.
    package func proof(of test: String, seed: UInt64) -> String? {
        guard let proofs = proofs[test], let index = seeds.firstIndex(of: seed), index < proofs.count else {
            return nil
        }
        return proofs[index]
    }

    /// Consumes this process's `RunOrder`, which can be read only once. Returns nil if there is none.
    /// - Throws: `Problem` if it cannot be read or decoded.
    package static func take() throws -> RunOrder? {
        var length = 0
        guard let bytes = quorum_take_run_order(&length) else {
            guard ProcessInfo.processInfo.environment["LAB_ORDER"] == "1" else { return nil }
            throw Problem(
                "LAB_ORDER=1 is set, but these graders cannot read an order. Grade with labs grade, on Linux.")
        }
        defer { quorum_forget_run_order(bytes, length) }
        let data = Data(bytesNoCopy: bytes, count: length, deallocator: .none)
        guard let order = try? JSONDecoder().decode(RunOrder.self, from: data), !order.seeds.isEmpty else {
            throw Problem("LAB_ORDER=1 is set, but no order could be read from descriptor 3.")
        }
        return order
    }
}
