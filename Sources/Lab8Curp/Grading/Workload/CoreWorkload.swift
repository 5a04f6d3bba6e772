import Foundation

/// Generates the requests of YCSB's core workloads A, B and C (B. F. Cooper et al., *Benchmarking Cloud Serving Systems
/// with YCSB*, SoCC 2010).
///
/// ```swift
/// let requests = CoreWorkload.a(.zipfian)
/// let request = requests.next(using: &world.random)        // (key: "user8517097267634966620", isRead: true)
/// ```
package struct CoreWorkload: Sendable {
    /// How requests are distributed over the records.
    package enum Distribution: String, Sendable, CaseIterable {
        /// All records are equally likely.
        case uniform
        /// The n-th most popular record has a probability proportional to 1 / n^0.99. Popular records are scattered
        /// over the key space.
        case zipfian
    }

    /// One request.
    package struct Request: Sendable, Equatable {
        /// The key.
        package let key: String
        /// Whether the request is a read. If not, it is a write.
        package let isRead: Bool
    }

    /// The workload's letter.
    package let name: String
    /// The fraction of requests that are reads. Each other request writes one record.
    package let readShare: Double
    /// How requests are distributed over the records.
    package let distribution: Distribution
    /// The number of records.
    package let records: Int

    private init(_ name: String, readShare: Double, _ distribution: Distribution, records: Int) {
        self.name = name
        self.readShare = readShare
        self.distribution = distribution
        self.records = records
    }

    /// Half of the requests are writes.
    package static func a(_ distribution: Distribution, records: Int = 1000) -> CoreWorkload {
        CoreWorkload("A", readShare: 0.5, distribution, records: records)
    }

    /// One request in twenty is a write.
    package static func b(_ distribution: Distribution, records: Int = 1000) -> CoreWorkload {
        CoreWorkload("B", readShare: 0.95, distribution, records: records)
    }

    /// There are no writes.
    package static func c(_ distribution: Distribution, records: Int = 1000) -> CoreWorkload {
        CoreWorkload("C", readShare: 1, distribution, records: records)
    }

    /// The next request.
    package func next(using random: inout some RandomNumberGenerator) -> Request {
        let isRead = Double.random(in: 0..<1, using: &random) < readShare
        let record =
            switch distribution {
            case .uniform: Int.random(in: 0..<records, using: &random)
            case .zipfian: Zipfian.popular.scattered(Double.random(in: 0..<1, using: &random), over: records)
            }
        return Request(key: Self.key(of: record), isRead: isRead)
    }

    /// The key of a record, as YCSB names it by default (hashed insert order).
    package static func key(of record: Int) -> String { "user\(scatter(record))" }
}

/// Draws the n-th number with a probability proportional to 1 / n^θ, without a table (J. Gray et al., *Quickly
/// Generating Billion-Record Synthetic Databases*, SIGMOD 1994).
struct Zipfian {
    /// How many numbers there are.
    let count: Double
    /// The exponent θ. A larger value makes the distribution more skewed.
    let exponent: Double
    /// The sum of 1 / n^θ for all n up to the count.
    let sum: Double

    /// YCSB's parameters. The count does not depend on the number of records, so the sum is a constant.
    static let popular = Zipfian(count: 1e10, exponent: 0.99, sum: 26.469_028_201_783_02)

    /// Maps a uniform random value to a Zipfian number.
    /// - Parameter random: from 0 up to, but not including, 1.
    /// - Returns: a number from 0 on; the smallest comes most often.
    func number(_ random: Double) -> Int {
        // The probabilities of the first two numbers are exact, and the rest are approximate.
        if random * sum < 1 { return 0 }
        if random * sum < 1 + pow(0.5, exponent) { return 1 }
        let firstTwo = 1 + pow(0.5, exponent)
        let slope = (1 - pow(2 / count, 1 - exponent)) / (1 - firstTwo / sum)
        return Int(count * pow(slope * random - slope + 1, 1 / (1 - exponent)))
    }

    /// Maps a uniform random value to a record, scattering the popular ones.
    func scattered(_ random: Double, over records: Int) -> Int { scatter(number(random)) % records }
}

/// YCSB's hash: FNV over the number's eight bytes, without the sign.
private func scatter(_ number: Int) -> Int {
    var hash: UInt64 = 0xcbf2_9ce4_8422_2325
    for place in 0..<8 {
        hash ^= UInt64(truncatingIfNeeded: number) >> (8 * UInt64(place)) & 0xff
        hash &*= 0x100_0000_01b3
    }
    return Int(Int64(bitPattern: hash).magnitude & UInt64(Int64.max))
}
