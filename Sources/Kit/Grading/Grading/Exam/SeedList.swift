import CourseFile
import Foundation
import GradePolicy

/// The seeds of an exam. They are the same for the whole class, and unpredictable, so that no submission can be tuned
/// to them.
package enum SeedList {
    /// A test chooses among its fault profiles or cases by the seed's remainder. Their number must divide this one.
    private static let period: UInt64 = 60

    /// Adds distinct seeds from the system's secure generator, until there are `count`. The nth has the same remainders
    /// as the public seed n, so that grading covers the same cases as `swift test`.
    package static func drawn(_ count: Int, keeping stored: [UInt64] = []) -> [UInt64] {
        var seeds: [UInt64] = stored
        while seeds.count < count {
            let seed: UInt64 = UInt64.random(in: 1..<UInt64.max / period) * period + UInt64(seeds.count + 1) % period
            if !seeds.contains(seed) { seeds.append(seed) }
        }
        return seeds
    }

    /// Why these seeds do not cover the same cases as `swift test`; nil if they do.
    package static func gap(in seeds: [UInt64]) -> String? {
        zip(UInt64(1)..., seeds).first { $0 % period != $1 % period }.map { number, _ in
            "its seed number \(number) is not \(number % period) modulo \(period), so some faults may never be tested"
        }
    }

    /// Reads one seed per line, in decimal or with `0x` in hexadecimal. A `#` begins a comment.
    /// - Parameter data: the file's contents, if they have been read.
    /// - Throws: `Problem` if a line is not a seed, or a seed is listed twice.
    package static func read(_ path: String, data: Data? = nil) throws -> [UInt64] {
        guard let data = data ?? FileManager.default.contents(atPath: path) else {
            throw Problem("the seeds file \(path) cannot be read: check its path and permissions.")
        }
        let lines: [String]
        do { lines = try UserText.lines(of: data) } catch { throw Problem("\(path) \(error)") }
        var seeds: [UInt64] = []
        for (number, line) in lines.enumerated() {
            let word = line.prefix { $0 != "#" }.trimmingCharacters(in: .whitespaces)
            if word.isEmpty { continue }
            guard let seed = seed(word) else {
                throw Problem(
                    "\(path):\(number + 1): \(word.debugDescription) is not a seed: write one per line, such as 42 "
                        + "or 0x2a."
                )
            }
            guard !seeds.contains(seed) else {
                throw Problem("\(path):\(number + 1): the seed \(word) is listed twice: remove one.")
            }
            seeds.append(seed)
        }
        guard !seeds.isEmpty else { throw Problem("\(path) holds no seeds: write one per line.") }
        return seeds
    }

    /// Writes seeds to a new, private file.
    package static func write(_ seeds: [UInt64], to path: String) throws {
        try write(lines: ["# Grading seeds. Keep them secret until the deadline."], seeds, to: path)
    }

    private static func write(lines: [String], _ seeds: [UInt64], to path: String) throws {
        let text = (lines + seeds.map { "0x\(String($0, radix: 16))" }).map { $0 + "\n" }.joined()
        try Secrets.write(Data(text.utf8), to: path)
    }

    /// Appends seeds to a file, whose existing lines are kept.
    /// - Parameter data: the file's contents.
    package static func append(_ seeds: [UInt64], to path: String, holding data: Data) throws {
        try write(lines: UserText.lines(of: data), seeds, to: path)
    }

    private static func seed(_ word: String) -> UInt64? {
        let word = word.lowercased()
        let digits = word.hasPrefix("0x") ? word.dropFirst(2) : word[...]
        return digits.allSatisfy(\.isHexDigit) ? UInt64(digits, radix: word.hasPrefix("0x") ? 16 : 10) : nil
    }
}
