import CRunOrder
import Foundation

/// The process that started this one, usually `swift test`. A portable build knows nothing about it.
enum ParentProcess {
    /// Its folder in the process file system. `FatalEnding` reads this early, because a forked copy has another parent.
    static let folder: String? = quorum_process_folder().map { "\(String(cString: $0))/\(getppid())" }

    static var isSwiftTest: Bool { command.first?.hasSuffix("swift-test") == true }

    /// Opens its standard output, if that is a device such as a terminal.
    /// - Returns: a negative number otherwise.
    static func openOutputDevice() -> Int32 {
        var status: stat = stat()
        guard let path = folder.map({ "\($0)/fd/1" }), stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFCHR
        else { return -1 }
        return open(path, O_WRONLY | O_NOCTTY)
    }

    /// The words of its command line.
    static var command: [String] {
        let line: Data = folder.flatMap { try? FileHandle(forReadingAtPath: "\($0)/cmdline")?.readToEnd() } ?? Data()
        return line.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
    }
}
