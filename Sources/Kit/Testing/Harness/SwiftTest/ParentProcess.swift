import CRunOrder
import Foundation

/// The process that started this one, usually `swift test`. A portable build knows nothing about it.
enum ParentProcess {
    /// Its folder in the process file system. `FatalEnding` reads this early, because a forked copy has another parent.
    static let folder: String? = quorum_process_folder().map { "\(String(cString: $0))/\(getppid())" }

    static var isSwiftTest: Bool { command.first?.hasSuffix("swift-test") == true }

    /// The words of its command line.
    static var command: [String] {
        let line: Data = folder.flatMap { try? FileHandle(forReadingAtPath: "\($0)/cmdline")?.readToEnd() } ?? Data()
        return line.split(separator: 0).map { String(decoding: $0, as: UTF8.self) }
    }
}
