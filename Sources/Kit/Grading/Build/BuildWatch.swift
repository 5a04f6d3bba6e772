import Foundation

/// Limits on what all processes of a build take together. Those of the kernel won't do: they hold for one file, and the
/// one on processes doesn't hold for root. So somebody looks while it runs.
struct BuildWatch {
    private let folder: String
    private let megabytes: Int
    private let processes: Int
    private let kilobytesBefore: Int
    private var nextCount = ContinuousClock.now
    private var nextWeighing = ContinuousClock.now + .seconds(1)
    private var excess: String?

    /// - Parameters:
    ///   - folder: where the build writes; what is there now doesn't count.
    ///   - megabytes: how much it may add.
    ///   - processes: how many it may have at a time.
    init(folder: String, megabytes: Int = 512, processes: Int = 64) {
        (self.folder, self.megabytes, self.processes) = (folder, megabytes, processes)
        kilobytesBefore = Self.kilobytes(in: folder)
    }

    /// Whether the build must be ended. It may be asked all the time, and looks only now and then.
    mutating func isExceeded(by build: ChildProcess) -> Bool {
        if .now >= nextCount {
            if build.session.count > processes {
                excess = "the build was stopped because it ran more than \(processes) processes at once."
            }
            nextCount = .now + .milliseconds(100)
        }
        if .now >= nextWeighing { weigh() }
        return excess != nil
    }

    /// What a build that is over took too much of, in a sentence; nil if it stayed within the limits.
    mutating func excessAtTheEnd() -> String? {
        if excess == nil { weigh() }
        return excess
    }

    private mutating func weigh() {
        if Self.kilobytes(in: folder) - kilobytesBefore > megabytes * 1024 {
            excess = "the build was stopped because it wrote more than \(megabytes) MB."
        }
        nextWeighing = .now + .seconds(1)
    }

    private static func kilobytes(in folder: String) -> Int {
        // The sum comes last, after complaints about files that went while it counted.
        let sum = (try? Tool.run(["du", "-sk", folder]))?.output.split(separator: "\n").last
        return sum.flatMap { Int($0.prefix(while: \.isNumber)) } ?? 0
    }
}
