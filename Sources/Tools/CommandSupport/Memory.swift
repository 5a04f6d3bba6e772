import Foundation

/// How much memory processes took, as the operating system counts it.
package enum Memory {
    package enum Whose { case this, children }

    /// The peak resident memory of this process, or of its largest terminated child, in megabytes.
    package static func peakMegabytes(of whose: Whose) -> Double {
        var usage = rusage()
        #if os(Linux)
            let who = whose == .this ? RUSAGE_SELF.rawValue : RUSAGE_CHILDREN.rawValue
            getrusage(__rusage_who_t(who), &usage)
            return Double(usage.ru_maxrss) / 1024
        #else
            getrusage(whose == .this ? RUSAGE_SELF : RUSAGE_CHILDREN, &usage)
            return Double(usage.ru_maxrss) / 1_048_576
        #endif
    }

    /// The processor time that this process has taken, or all children of it that have ended.
    package static func processorSeconds(of whose: Whose) -> Double {
        var usage = rusage()
        #if os(Linux)
            let who = whose == .this ? RUSAGE_SELF.rawValue : RUSAGE_CHILDREN.rawValue
            getrusage(__rusage_who_t(who), &usage)
        #else
            getrusage(whose == .this ? RUSAGE_SELF : RUSAGE_CHILDREN, &usage)
        #endif
        func seconds(_ time: timeval) -> Double { Double(time.tv_sec) + Double(time.tv_usec) / 1_000_000 }
        return seconds(usage.ru_utime) + seconds(usage.ru_stime)
    }

    /// Resets the peak memory of this process to its current use.
    /// - Returns: whether the operating system can do that.
    package static func forgetPeak() -> Bool {
        #if os(Linux)
            // proc(5): "5" resets the peak resident set size.
            let file = FileHandle(forWritingAtPath: "/proc/self/clear_refs")
            return (try? file?.write(contentsOf: Data("5".utf8))) != nil
        #else
            return false
        #endif
    }

    /// The peak memory of this process in bytes, since its start or the last `forgetPeak()`.
    package static var peak: Int { peak(of: "self") ?? Int(peakMegabytes(of: .this) * 1_048_576) }

    /// The peak memory of a running process in bytes, or nil if the operating system does not report it.
    package static func peak(of process: Int32) -> Int? { peak(of: "\(process)") }

    private static func peak(of process: String) -> Int? {
        let status = (try? String(contentsOfFile: "/proc/\(process)/status", encoding: .utf8)) ?? ""
        let line = status.split(separator: "\n").first { $0.hasPrefix("VmHWM:") }
        let kilobytes = line?.split(whereSeparator: \.isWhitespace).dropFirst().first.flatMap { Int($0) }
        return kilobytes.map { $0 * 1024 }
    }
}
