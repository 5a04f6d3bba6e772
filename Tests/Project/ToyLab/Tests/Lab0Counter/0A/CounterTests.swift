import Lab0CounterGrading
import Lab0CounterSolution

/// Lab 0A: a server that counts.
final class CounterTests: LabTestCase {
    /// The server crashes repeatedly, and must recover its count each time.
    func testCrashes() {
        counter(Counter.self, points: 10) { cluster in
            for _ in 0..<20 {
                for _ in 0...cluster.random(below: 3) { try cluster.increment() }
                cluster.restart()
                try cluster.check()
            }
        }
    }
}
