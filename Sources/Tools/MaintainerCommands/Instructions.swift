import Foundation

/// `labs instructions`: compares the instruction counts of fixed runs with the recorded ones. Unlike running time, the
/// count for a given binary and seed does not depend on the machine or its load, to within 0.1 %.
func instructions(_ arguments: inout Arguments) throws {
    guard let bundle = try arguments.option("--graders") else {
        throw CommandError("--graders BUNDLE is missing. Run labs help instructions.", status: 2)
    }
    let isNew = arguments.flag("--write")
    let prefix = try arguments.option("--lab") ?? ""
    try arguments.finish()
    let counter = try InstructionCounter(bundle: bundle)
    defer { counter.remove() }
    var slower: [String] = []
    for lab in try CourseLab.all() {
        guard var counts = try InstructionCounts(of: lab) else { continue }
        for (test, before) in counts.millions.sorted(by: { $0.key < $1.key }) where test.hasPrefix(prefix) {
            let now = try counter.millions(of: test)
            let change = 100 * (now / before - 1)
            print(
                test.fitted(to: 64)
                    + String(format: "%9.1f million", now) + (before > 0 ? String(format: " %+6.1f %%", change) : ""))
            if before > 0, change > InstructionCounts.bound { slower.append(test) }
            counts.millions[test] = (now * 10).rounded() / 10
        }
        if isNew { try counts.write() }
    }
    if !isNew, !slower.isEmpty {
        throw CommandError(
            "\(slower.joined(separator: ", ")) took over \(Int(InstructionCounts.bound)) % more instructions than "
                + "recorded: "
                + "reduce the cost, or record the new counts with --write and justify them in the commit.")
    }
}

/// The baseline in `Tests/<Lab>/instructions.json`. It maps each test to the instruction count of its second seed, in
/// millions. Add a new test with a count of 0.
private struct InstructionCounts {
    /// The allowed increase, in percent. Two builds of the same source differ by less.
    static let bound = 5.0

    private let file: URL
    var millions: [String: Double]

    /// - Returns: nil if the lab has none.
    init?(of lab: CourseLab) throws {
        file = URL(fileURLWithPath: Kit.path("Tests/\(lab.name)/instructions.json"))
        guard let data = try? Data(contentsOf: file) else { return nil }
        guard let millions = try? JSONDecoder().decode([String: Double].self, from: data) else {
            throw CommandError("\(file.relativePath) is not of the form { \"Target.Class/test\": 12.3 }.", status: 2)
        }
        self.millions = millions
    }

    func write() throws { try writeJSON(millions, to: file.relativePath) }
}

/// Counts a test's instructions with valgrind.
private struct InstructionCounter {
    /// The bundle without its debug information, which valgrind can't read.
    private let stripped: String

    init(bundle: String) throws {
        stripped = bundle + ".stripped"
        try Programs.require(["valgrind"])
        guard try Shell.run(["strip", "-g", "-o", stripped, bundle]).status == 0 else {
            throw CommandError("\(bundle) cannot be read: build it first.", status: 2)
        }
    }

    func remove() { try? FileManager.default.removeItem(atPath: stripped) }

    /// The millions of instructions that the second seed of a test takes.
    ///
    /// The first seed includes one-time costs: Swift scans the bundle's protocol conformances, and the simulator scans
    /// its symbols for static variables. These costs grow with every test of any lab.
    func millions(of test: String) throws -> Double {
        try millions(of: test, seeds: 2) - millions(of: test, seeds: 1)
    }

    private func millions(of test: String, seeds: Int) throws -> Double {
        let run = try Shell.run(
            ["valgrind", "--tool=cachegrind", "--cache-sim=no", "--cachegrind-out-file=/dev/null", stripped, test],
            environment: [
                "LAB_SEED": "", "LAB_SEEDS": "\(seeds)", "LAB_RERUNS": "0", "LAB_JOBS": "1",
                // The watchdog counts real seconds, and here everything takes fifty times as long.
                "LAB_WATCHDOG": "600", "SWIFT_DETERMINISTIC_HASHING": "1",
            ])
        // Its last line is such as "==123== I   refs:      47,614,447".
        let line = run.output.split(separator: "\n").last { $0.contains("I   refs:") }
        guard run.status == 0, let count = line?.split(separator: ":").last.flatMap({ Double($0.filter(\.isNumber)) })
        else { throw CommandError("\(test) did not pass under valgrind: run it with LAB_SEEDS=2 to see why.") }
        return count / 1_000_000
    }
}
