import Foundation

/// Reads /proc. Grading does so for hundreds of processes several times a second, for which Foundation is too slow.
enum ProcessFiles {
    /// The IDs of the processes or threads in a folder.
    static func numbers(in folder: String) -> [pid_t] {
        guard let entries = opendir(folder) else { return [] }
        defer { closedir(entries) }
        var numbers: [pid_t] = []
        while let entry = readdir(entries) {
            let name: UnsafeRawPointer = UnsafeRawPointer(entry) + MemoryLayout<dirent>.offset(of: \.d_name)!
            let number: pid_t = atoi(name.assumingMemoryBound(to: CChar.self))
            if number > 0 { numbers.append(number) }
        }
        return numbers
    }

    /// Fields 3 to 17 of a folder's file `stat`; none if the process is gone.
    static func statistics(in folder: String) -> [Substring] {
        let bytes: [UInt8] = contents(of: folder + "/stat")
        // The second field is a name, which may contain anything.
        guard let end = bytes.lastIndex(of: UInt8(ascii: ")")) else { return [] }
        return String(decoding: bytes[(end + 1)...], as: UTF8.self).split(separator: " ", maxSplits: 15).dropLast()
    }

    /// The first word of each of these lines of a process's file `status`; empty for one that is missing.
    static func status(of process: pid_t, _ names: [String]) -> [String] {
        let bytes: [UInt8] = contents(of: "/proc/\(process)/status") + [0]
        return bytes.withUnsafeBytes { text in
            names.map { name in
                guard let line = strstr(text.baseAddress!.assumingMemoryBound(to: CChar.self), "\n\(name):") else {
                    return ""
                }
                let rest: UnsafeMutablePointer<CChar> = line + name.utf8.count + 2
                let start: UnsafeMutablePointer<CChar> = rest + Int(strspn(rest, " \t"))
                let word = UnsafeRawBufferPointer(start: start, count: Int(strcspn(start, " \n")))
                return String(decoding: word, as: UTF8.self)
            }
        }
    }

    private static func contents(of path: String) -> [UInt8] {
        let file: Int32 = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return [] }
        defer { close(file) }
        let size: Int = 4096
        var bytes: [UInt8] = []
        while true {
            let part: [UInt8] = Array(unsafeUninitializedCapacity: size) { buffer, count in
                count = max(0, read(file, buffer.baseAddress, size))
            }
            bytes += part
            if part.count < size { return bytes }
        }
    }
}
