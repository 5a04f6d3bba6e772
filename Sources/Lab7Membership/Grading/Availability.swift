import LabKit

/// Computes how likely a quorum is to survive failures of servers and data centres, by trying every set of failed
/// servers.
package struct Availability {
    private let voters: Voters
    /// The servers of each data centre.
    private let centres: [[Int]]
    private let servers: [Int]

    /// - Parameters:
    ///   - voters: the quorum system. Use at most a dozen servers, because each one doubles the running time.
    ///   - centres: the servers of each data centre.
    package init(of voters: Voters, in centres: [[Int]]) {
        self.voters = voters
        self.centres = centres
        servers = voters.servers
    }

    /// Counts the ways to lose `count` servers, and how many of those ways leave a quorum.
    /// - Parameter lost: additional servers that are down in every case.
    package func ways(toLose count: Int, besides lost: [Int] = []) -> (survived: Int, all: Int) {
        let rest = servers.filter { !lost.contains($0) }
        let live = (0..<(1 << rest.count)).filter { $0.nonzeroBitCount == rest.count - count }
        let survived = live.count { some in
            voters.canDecide { server in rest.firstIndex(of: server).map { some >> $0 & 1 == 1 } ?? false }
        }
        return (survived, live.count)
    }

    /// The probability that no quorum is available.
    /// - Parameters:
    ///   - server: the probability, from 0 to 1, that a server fails independently of its data centre.
    ///   - centre: the probability that a data centre fails with all of its servers.
    package func unavailability(server: Double, centre: Double) -> Double {
        (0..<(1 << centres.count)).reduce(0) { sum, down in
            let lost = centres.indices.filter { down >> $0 & 1 == 1 }
            let rest = centres.indices.filter { !lost.contains($0) }.flatMap { centres[$0] }
            let stops = (0...rest.count).reduce(0.0) { sum, count in
                let (survived, all) = ways(toLose: count, besides: lost.flatMap { centres[$0] })
                return sum + Double(all - survived) * power(server, count) * power(1 - server, rest.count - count)
            }
            return sum + stops * power(centre, lost.count) * power(1 - centre, centres.count - lost.count)
        }
    }

    private func power(_ base: Double, _ exponent: Int) -> Double {
        (0..<exponent).reduce(1) { product, _ in product * base }
    }
}
