import Foundation

/// Reads another process's output line by line, as it arrives. Lines have no newline.
package final class LineReader {
    package let file: FileHandle
    private var unread: ArraySlice<Data> = []
    private var unfinished: Data = Data()

    package init(_ file: FileHandle) { self.file = file }

    /// Waits for the next line. Returns nil at the end of the output, or if nothing arrives in time.
    package func next(timeoutInMilliseconds timeout: Int32? = nil) -> Data? {
        while unread.isEmpty {
            var request: pollfd = pollfd(fd: file.fileDescriptor, events: Int16(POLLIN), revents: 0)
            let ready: Int32 = poll(&request, 1, timeout ?? -1)
            if ready < 0, errno == EINTR { continue }
            guard ready > 0, let lines = readOnce() else { return nil }
            unread = lines[...]
        }
        return unread.popFirst()
    }

    /// Waits for more bytes, and returns the lines that they complete; nil at the end of the output.
    package func readOnce() -> [Data]? {
        var rest: Data = file.availableData
        guard !rest.isEmpty else { return nil }
        var lines: [Data] = []
        while let length = rest.withUnsafeBytes(Self.lengthOfLine) {
            lines.append(unfinished + rest.prefix(length))
            unfinished = Data()
            rest = rest.dropFirst(length + 1)
        }
        unfinished.append(rest)
        return lines
    }

    /// A line can have megabytes, which `firstIndex` searches slowly in a debug build.
    private static func lengthOfLine(in bytes: UnsafeRawBufferPointer) -> Int? {
        guard let start = bytes.baseAddress, let end = memchr(start, 0x0a, bytes.count) else { return nil }
        return UnsafeRawPointer(end) - start
    }
}
