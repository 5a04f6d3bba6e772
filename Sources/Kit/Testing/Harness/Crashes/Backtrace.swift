import CPlatform
import Foundation

/// Where lab code was when it crashed, blocked the thread or stopped making progress.
struct Backtrace: Sendable {
    /// All calls, innermost first.
    let frames: [Frame]
    /// The student's lines, with the most telling one first.
    let own: [Frame]
    var heading: String = "Your code was here, with the innermost call first:"
    /// The file that lists all calls.
    private(set) var file: String?

    private static let mostCalls: Int = 1000
    private static let mostLines: Int = 8

    init(_ frames: [Frame]) {
        self.frames = frames
        own = Self.ownFrames(among: frames)
    }

    init(of task: StuckTask) {
        self.init(Symbolizer.frames(of: [task.addresses]).first ?? [])
        heading = task.heading
    }

    /// Finds a loop from several samples of the thread's stack. It keeps the calls that they have in common, and the
    /// lines between which they alternate. The functions that the loop calls come and go, and so are left out.
    init(samples: [[Frame]]) {
        let all: [[Frame]] = samples.map(Self.ownFrames)
        let functions = Set(all.joined().map(\.function))
        // Some instructions have no line. A sample taken at one of them would seem to be in the function's caller.
        var stacks: [[Frame]] = zip(samples, all).compactMap { sample, own in
            own.isEmpty || sample.first { functions.contains($0.function) } != own.first ? nil : own.reversed()
        }
        var found: [Frame] = []
        while !stacks.isEmpty {
            let groups: [[[Frame]]] = Dictionary(grouping: stacks) { $0[0].place }.values
                .sorted { ($1.count, $0[0][0].place) < ($0.count, $1[0][0].place) }
            guard groups.count == 1 else {
                let lines: [Frame] = groups.map { $0[0][0] }
                let loop: [Frame] = lines.filter(\.beginsLoop).prefix(1) + lines.filter { !$0.beginsLoop }
                found.insert(contentsOf: loop.prefix(3), at: 0)
                break
            }
            found.insert(stacks[0][0], at: 0)
            // A call that takes most of the time is shown, even if it is not in every sample.
            let deeper: [[Frame]] = stacks.filter { $0.count > 1 }.map { Array($0.dropFirst()) }
            stacks = 4 * deeper.count >= 3 * stacks.count ? deeper : []
        }
        frames = samples.first { Self.ownFrames(among: $0).contains { $0.place == found.first?.place } } ?? []
        own = found
        heading = "Your code was running these lines:"
    }

    /// Only solutions and tests have debug information. A test's lines matter only if no lab code was running.
    private static func ownFrames(among frames: [Frame]) -> [Frame] {
        let ofStep: [Frame] = frames.prefix { !$0.isEventLoop }
            .filter { $0.line > 0 && $0.file.hasSuffix(".swift") && access($0.file, R_OK) == 0 }
        let ofSolution: [Frame] = ofStep.filter { !$0.isOfTest }
        return ofSolution.isEmpty ? ofStep : ofSolution
    }

    /// The stack of the code that a signal has interrupted. Call it inside the handler.
    static func ofInterruptedCode() -> Backtrace {
        Backtrace(Symbolizer.frames(of: [addresses { quorum_copy_interrupted_stack($0, $1) }]).first ?? [])
    }

    /// Samples the stack of the run's thread, from another thread. If it is asleep, it never continues.
    static func samples(ofThreadThatIsAsleep isAsleep: Bool) -> [[UInt]] {
        var samples: [[UInt]] = []
        while Symbolizer.program != nil, samples.count < (isAsleep ? 1 : 200), samples.last?.isEmpty != true {
            samples.append(addresses { quorum_sample_stack($0, $1, isAsleep) })
            usleep(200)
        }
        return samples
    }

    private static func addresses(_ copy: (UnsafeMutablePointer<UInt>, Int32) -> Int32) -> [UInt] {
        Array(unsafeUninitializedCapacity: mostCalls) { buffer, count in
            count = buffer.baseAddress.map { Int(copy($0, Int32(mostCalls))) } ?? 0
        }
    }

    /// Whether the stack was deeper than anything but endless recursion makes it.
    var isCutOff: Bool { frames.count >= Self.mostCalls }

    /// The student's most telling line. After endless recursion, it is one that repeats.
    private var main: Frame? {
        (isCutOff ? own.first { frame in own.count { $0.place == frame.place } > 1 } : nil) ?? own.first
    }

    /// For example ` at Log.swift:12`; empty if no line is known.
    var location: String { main.map { " at \($0.file.split(separator: "/").last ?? ""):\($0.line)" } ?? "" }

    /// That line's place and its code.
    var mainLine: String? { main.map { "\($0.place): \($0.code.prefix(120))\($0.code.count > 120 ? " ..." : "")" } }

    /// Writes all calls to a file beside the test program.
    mutating func save(as name: String) {
        guard !frames.isEmpty, let program = TestProcess.current.bundle ?? TestProcess.current.program else { return }
        let folder: String = URL(fileURLWithPath: program).deletingLastPathComponent().path + "/backtraces"
        mkdir(folder, 0o755)
        guard let stream = fopen("\(folder)/\(name).txt", "w") else { return }
        for (number, frame) in frames.enumerated() {
            let function: String = frame.function.isEmpty ? "?" : Symbolizer.demangled(frame.function)
            fputs("\(number) \(function)\(frame.line > 0 ? " at \(frame.place)" : "")\n", stream)
        }
        if fclose(stream) == 0 { file = "\(folder)/\(name).txt" }
    }

    /// The section of a report.
    var text: [String] {
        let lines: [String] = own.map(\.place).uniqued().prefix(Self.mostLines).flatMap { place -> [String] in
            let calls: [Frame] = own.filter { $0.place == place }
            let repeats: String = isCutOff && calls.count > 1 ? " (at least \(calls.count) times)" : ""
            return ["    \(place)\(repeats)", "        \(calls[0].code.plain.prefix(120))"]
        }
        let path: [String] =
            file.map { ["  The full backtrace:", String($0.trimmingPrefix(LabEnvironment.kit + "/"))] } ?? []
        return (lines.isEmpty ? [] : ["", "  \(heading)"] + lines) + (path.isEmpty ? [] : [""] + path)
    }
}

extension Frame {
    /// The file, relative to the kit, and the line.
    var place: String { "\(file.trimmingPrefix(LabEnvironment.kit + "/")):\(line)" }

    /// The line's text.
    fileprivate var code: String {
        let lines: [String] = ((try? String(contentsOfFile: file, encoding: .utf8)) ?? "").components(separatedBy: "\n")
        return lines.indices.contains(line - 1) ? lines[line - 1].trimmingCharacters(in: .whitespacesAndNewlines) : ""
    }

    fileprivate var beginsLoop: Bool { ["while ", "for ", "repeat "].contains(where: code.contains) }

    fileprivate var isEventLoop: Bool {
        ["3run", "4step"].contains { function.hasPrefix("$s10Simulation9SimulatorC" + $0) }
    }

    /// Whether its module is a test target, or the adapter between the graders and a solution.
    fileprivate var isOfTest: Bool {
        let digits: Substring = function.dropFirst(2).prefix(while: \.isNumber)
        let module: Substring = function.dropFirst(2 + digits.count).prefix(Int(digits) ?? 0)
        return module.hasSuffix("Tests") || module.hasSuffix("Solution")
    }
}
