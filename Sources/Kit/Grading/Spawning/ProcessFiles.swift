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
        let file: Int32 = open(folder + "/stat", O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return [] }
        defer { close(file) }
        let bytes: [UInt8] = Array(unsafeUninitializedCapacity: 512) { buffer, count in
            count = max(0, read(file, buffer.baseAddress, 512))
        }
        // The second field is a name, which may contain anything.
        guard let end = bytes.lastIndex(of: UInt8(ascii: ")")) else { return [] }
        return String(decoding: bytes[(end + 1)...], as: UTF8.self).split(separator: " ", maxSplits: 15).dropLast()
    }
}
