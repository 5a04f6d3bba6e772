import Harness
import Linearizability
import MITKit

/// What the clients of one lock have written and read. Reports use it to name the client that is at fault.
struct LockWrites {
    struct Put {
        let machine: Int
        /// `acquire` or `release`; nil outside both.
        let method: String?
        let key: String
        let value: String
        let version: Int
        let start: VirtualTime
        /// The put's ID in the run's record; nil if the run is not recorded.
        let recordNumber: Int?
        var end: (result: PutResult, time: VirtualTime)?

        var words: String {
            let call: String = VersionedRegisterModel().describe(
                .put(key: key, value: value, version: version), end.map { .init($0.result) })
            return call + (end.map { ", which returned at \($0.time)" } ?? ", which has not returned")
        }
    }

    var puts: [Put] = []
    /// The values that gets have returned, by key and version.
    var reads: [String: [Int: String]] = [:]

    /// Finds a put in another client's `release()` that tries to overwrite the version written by this acquiring put.
    func foreignRelease(after put: Put) -> Put? {
        guard put.method == "acquire", hasTakenEffect(put) else { return nil }
        let releases: [Put] = puts.filter {
            $0.method == "release" && $0.machine != put.machine && $0.key == put.key && $0.version == put.version &+ 1
        }
        return releases.first(where: hasTakenEffect) ?? releases.first
    }

    /// The client's put since `time` that wrote the newest version read by any client, if there is one.
    func currentPut(by machine: Int, since time: VirtualTime) -> Put? {
        puts.last {
            $0.machine == machine && $0.start >= time && reads[$0.key]?.keys.max() == $0.version &+ 1
                && hasTakenEffect($0)
        }
    }

    /// Whether the put is known to have taken effect.
    private func hasTakenEffect(_ put: Put) -> Bool {
        if put.end?.result == .ok { return true }
        return reads[put.key]?[put.version &+ 1] == put.value
            && !puts.contains {
                $0.machine != put.machine && ($0.key, $0.value, $0.version) == (put.key, put.value, put.version)
            }
    }
}
