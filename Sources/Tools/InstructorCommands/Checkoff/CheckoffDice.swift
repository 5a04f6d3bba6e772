import Foundation
import Simulation

/// Random numbers that depend only on the folder's seed, the student, the lab, the attempt and their own subject.
struct CheckoffDice {
    let parts: [String]

    func number(for subject: String) -> UInt64 {
        var random: SeededGenerator = SeededGenerator(seed: 0, purpose: (parts + [subject]).joined(separator: "\n"))
        return random.next()
    }

    /// A random order in which an item of twice the weight is twice as likely to come next (Efraimidis and Spirakis).
    func shuffled<Item>(_ items: [Item], name: (Item) -> String, weight: (Item) -> Double) -> [Item] {
        let keys: [Double] = items.map { -log((Double(number(for: name($0)) >> 11) + 1) / 0x1p53) / weight($0) }
        return items.indices.sorted { keys[$0] < keys[$1] }.map { items[$0] }
    }
}
