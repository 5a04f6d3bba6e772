import Foundation

/// Enforces limits on a whole build by polling it. The kernel's limits are not enough: the one on size applies to each
/// file, and the one on processes does not apply to root.
struct BuildWatch {
    private let folder: String
    private let megabytes: Int
    private let processes: Int
    private let kilobytesBefore: Int
    private var nextCount = ContinuousClock.now
    private var nextMeasurement = ContinuousClock.now + .seconds(1)
    private var excess: String?
    /// Why the folder could not be measured.
    private var problem: (any Error)?

    /// - Parameters:
    ///   - folder: where the build writes; what is there now doesn't count.
    ///   - megabytes: how much it may add.
    ///   - processes: how many it may have at a time.
    init(folder: String, megabytes: Int = 512, processes: Int = 64) throws {
        self.folder = folder
        self.megabytes = megabytes
        self.processes = processes
        kilobytesBefore = try Self.kilobytes(in: folder)
    }

    /// Whether the build must be stopped. Frequent calls are cheap, because most of them measure nothing.
    mutating func isExceeded(by build: ChildProcess) -> Bool {
        if .now >= nextCount {
            if build.session.count > processes {
                excess = "the build was stopped because it ran more than \(processes) processes at once."
            }
            nextCount = .now + .milliseconds(100)
        }
        if .now >= nextMeasurement {
            do { try measureFolder() } catch { problem = error }
        }
        return excess != nil || problem != nil
    }

    /// The limit that a finished build exceeded, in a sentence; nil if there is none.
    /// - Throws: `Problem` if the limit on size could not be enforced.
    mutating func excessAtTheEnd() throws -> String? {
        if let problem { throw problem }
        if excess == nil { try measureFolder() }
        return excess
    }

    private mutating func measureFolder() throws {
        if try Self.kilobytes(in: folder) - kilobytesBefore > megabytes * 1024 {
            excess = "the build was stopped because it wrote more than \(megabytes) MB."
        }
        nextMeasurement = .now + .seconds(1)
    }

    private static func kilobytes(in folder: String) throws -> Int {
        // The apparent size is the same on every file system, including one that compresses.
        // `du` prints the total last, after any errors about files that were deleted while it ran.
        let output: String = try Tool.run(["du", "-sk", "--apparent-size", folder]).output
        let last: Substring = output.split(separator: "\n").last ?? "nothing"
        if let sum = Int(last.prefix { !$0.isWhitespace }) { return sum }
        throw Problem(
            "du gave no total for \(folder), so a build's size cannot be limited. Check that folder, and "
                + "that du is the one from coreutils. It printed: \(String(last).capped)")
    }
}
