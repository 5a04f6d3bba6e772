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
        /// Its number in the run's record, if there is one.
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

    /// Another client's put in `release()` that aims at the version which this put in `acquire()` created.
    func foreignRelease(after put: Put) -> Put? {
        guard put.method == "acquire", hasTakenEffect(put) else { return nil }
        let releases: [Put] = puts.filter {
            $0.method == "release" && $0.machine != put.machine && $0.key == put.key && $0.version == put.version &+ 1
        }
        return releases.first(where: hasTakenEffect) ?? releases.first
    }

    /// A client's put since some time, if it wrote the latest version that any client has read.
    func currentPut(by machine: Int, since time: VirtualTime) -> Put? {
        puts.last {
            $0.machine == machine && $0.start >= time && reads[$0.key]?.keys.max() == $0.version &+ 1
                && hasTakenEffect($0)
        }
    }

    /// False if that is not certain.
    private func hasTakenEffect(_ put: Put) -> Bool {
        if put.end?.result == .ok { return true }
        return reads[put.key]?[put.version &+ 1] == put.value
            && !puts.contains {
                $0.machine != put.machine && ($0.key, $0.value, $0.version) == (put.key, put.value, put.version)
            }
    }
}
