import Foundation

/// Captures the output of a program that must believe that it writes to a terminal.
final class PseudoTerminal {
    /// The end that the program writes to.
    let device: FileHandle
    private let reader: FileHandle
    private var bytes: Data = Data()

    /// Returns nil if the system has no terminal to spare.
    init?() {
        var (primary, secondary): (Int32, Int32) = (-1, -1)
        // SwiftPM cuts its progress lines to this width.
        var size: winsize = winsize(ws_row: 24, ws_col: 200, ws_xpixel: 0, ws_ypixel: 0)
        guard openpty(&primary, &secondary, nil, nil, &size) == 0 else { return nil }
        reader = FileHandle(fileDescriptor: primary, closeOnDealloc: true)
        device = FileHandle(fileDescriptor: secondary, closeOnDealloc: true)
        guard fcntl(primary, F_SETFL, O_NONBLOCK) == 0 else { return nil }
    }

    /// Returns all output so far. Call it often, because the program blocks while the terminal's buffer is full.
    func drain() -> Data {
        var buffer: [UInt8] = Array(repeating: 0, count: 4096)
        while case let count = read(reader.fileDescriptor, &buffer, buffer.count), count > 0 {
            bytes.append(buffer, count: count)
        }
        return bytes
    }

    /// Removes colours, links and cursor movements. A line that was drawn over becomes a line of its own.
    static func plainText(of output: Data) -> String {
        let escapes: String = #"\e\[[0-9;?]*[A-Za-z]|\e\][^\e\a]*(\e\\|\a)"#
        return String(decoding: output, as: UTF8.self)
            .replacingOccurrences(of: escapes, with: "", options: .regularExpression)
            .replacingOccurrences(of: #"\r+\n?"#, with: "\n", options: .regularExpression)
    }
}
