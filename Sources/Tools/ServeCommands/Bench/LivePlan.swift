import Foundation

/// The measurements that `labs bench-live` makes for a lab: the contents of `Sources/<Lab>/live-bench.json`.
struct LivePlan: Decodable {
    /// A load under which the lab is compared with etcd.
    struct Load: Decodable {
        let keys: Int
        let clients: [Int]
        let isReading: Bool
        let seconds: Int
        let options: [String: String]?
    }

    /// A way to serve the lab under YCSB's workloads.
    struct Store: Decodable {
        let options: [String: String]?
        /// The store's name in the simulator's benchmark, if it has one.
        let simulated: String?
    }

    let etcd: [Load]?
    let ycsb: [Store]?
    /// Whether failover, memory and disk use are measured with this lab.
    let isBaseline: Bool?

    /// The plan of each lab that has one.
    static func all() throws -> [(lab: String, plan: LivePlan)] {
        try CourseLab.all().compactMap { lab in
            let path = "\(lab.folder)/live-bench.json"
            guard let data = FileManager.default.contents(atPath: path) else { return nil }
            guard let plan = try? JSONDecoder().decode(LivePlan.self, from: data) else {
                throw CommandError("\(path) is malformed. LivePlan.swift lists its keys.", status: 2)
            }
            return (lab.number, plan)
        }
    }

    static func baseline() throws -> BenchedLab {
        guard let lab = try all().first(where: { $0.plan.isBaseline == true })?.lab else {
            throw CommandError("no lab of this kit has a live-bench.json with isBaseline.", status: 2)
        }
        return BenchedLab(name: lab)
    }
}
