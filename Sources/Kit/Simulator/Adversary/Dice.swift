import SimulatedWorld
import Simulation

/// Draws from the test's own random sequence, in forms that a shrinker can simplify: it prefers false, the first option
/// and the shortest time.
package struct Dice: Sendable {
    private unowned let world: World

    init(_ world: World) { self.world = world }

    package func chance(_ probability: Double) -> Bool { world.random.chance(probability) }

    package func number(in range: ClosedRange<Int>) -> Int { range.lowerBound + world.random(below: range.count) }

    /// One of some options. Repeat an option to make it more likely.
    package func pick<Option>(_ first: Option, _ others: Option...) -> Option { pick(from: [first] + others) ?? first }

    package func pick<Option>(from options: [Option]) -> Option? {
        options.isEmpty ? nil : options[world.random(below: options.count)]
    }

    /// Includes each option independently, with this probability.
    package func some<Option>(of options: [Option], _ probability: Double) -> [Option] {
        options.filter { _ in chance(probability) }
    }

    /// Draws `count` different options, or all if there are fewer.
    package func sample<Option>(_ count: Int, of options: [Option]) -> [Option] {
        var rest = options
        return (0..<max(0, min(count, options.count))).map { _ in rest.remove(at: world.random(below: rest.count)) }
    }

    package func milliseconds(in range: ClosedRange<Int>) -> Duration { .milliseconds(number(in: range)) }
}
