import Foundation

/// Reads a tar archive (ustar, GNU or pax) in one pass. It keeps only source files and archives in memory.
struct TarReader {
    private let file: OpenFile
    private let stream: Descriptor
    private let listing: Listing
    private var position: Int = 0
    private var buffer: [UInt8] = Array(repeating: 0, count: 1 << 16)
    /// How many more bytes of Swift, of programs' source files, and of archives may be kept.

    private var room: (swift: Int, programs: Int, archives: Int)

    /// - Parameter decompressor: a program that takes `-dc`, such as `gzip`; nil for a plain archive.
    static func list(_ file: OpenFile, decompressor: String?, as path: [String], in listing: Listing) throws {
        guard let decompressor else {
            var reader = TarReader(file, stream: file.descriptor, listing: listing)
            return try reader.readEntries(of: path)
        }
        let (child, stream) = try start(decompressor, on: file)
        defer { child.kill() }
        var reader = TarReader(file, stream: stream, listing: listing)
        try reader.readEntries(of: path)
        // Drain the stream, so that the decompressor reaches and verifies the trailing checksum.
        while try reader.readSome(atMost: .max) > 0 {}
        while !child.hasEnded() {
            try listing.checkTime()
            usleep(1000)
        }
        // The status 2 of gzip is a warning, for example about padding.
        guard child.ending == .status(0) || decompressor == "gzip" && child.ending == .status(2) else {
            throw file.damaged
        }
    }

    private init(_ file: OpenFile, stream: Descriptor, listing: Listing) {
        self.file = file
        self.stream = stream
        self.listing = listing
        room = (32 << 20, 32 << 20, listing.limits.bytesOfInnerArchive)
    }

    private static func start(_ decompressor: String, on file: OpenFile) throws -> (ChildProcess, Descriptor) {
        let search = ProcessInfo.processInfo.environment["PATH"] ?? "/usr/bin:/bin"
        for program in [decompressor, "prlimit"] where !Subprocess.isInPath(program) {
            throw Problem("reading \(file.shown.debugDescription) needs \(program): install it, or add it to PATH.")
        }
        let pipe = try Descriptor.pipe()
        let nothing = try Descriptor.devNull()
        let child = try ChildProcess(
            ["prlimit", "--as=\(1 << 30)", "--core=0", decompressor, "-dc"], environment: ["PATH": search],
            descriptors: [file.descriptor.number, pipe.write.number, nothing.number])
        return (child, pipe.read)
    }

    // MARK: - Entries

    /// Whether a block is a header with a correct checksum, or the block of zeros that ends an archive.
    static func isHeader(_ block: [UInt8]) -> Bool {
        guard block.count == 512 else { return false }
        let sum = block.indices.reduce(0) { $0 + ((148..<156).contains($1) ? 32 : Int(block[$1])) }
        return number(block[148..<156]) == sum || block.allSatisfy { $0 == 0 }
    }

    /// Octal, or base 256 if the first bit is set.
    private static func number(_ field: ArraySlice<UInt8>) -> Int? {
        if field.first == 0x80 { return Int(clamping: field.dropFirst().reduce(UInt128(0)) { $0 << 8 | UInt128($1) }) }
        let digits = field.drop { $0 == 32 }.prefix { $0 != 0 && $0 != 32 }
        return digits.isEmpty ? 0 : UInt(String(decoding: digits, as: UTF8.self), radix: 8).map { Int($0) }
    }

    private mutating func readEntries(of archive: [String]) throws {
        // What an extended header says about the next entry.
        var extended: [String: [UInt8]] = [:]
        while true {
            let header = try read(512)
            guard Self.isHeader(header), let ownSize = Self.number(header[124..<136]) else { throw file.damaged }
            if header.allSatisfy({ $0 == 0 }) { return }
            let type = Unicode.Scalar(header[156])
            if "LKxg".unicodeScalars.contains(type) {
                guard ownSize <= 1 << 20 else { throw file.damaged }
                let body = try read(ownSize)
                if type == "L" { extended["path"] = Array(body.prefix { $0 != 0 }) }
                if type == "x" { extended.merge(Self.paxRecords(body)) { $1 } }
            } else {
                // The map of a sparse file may continue in further blocks.
                var continues = type == "S" && header[482] != 0
                while continues { continues = try read(512)[504] != 0 }
                let size = extended["size"].flatMap { UInt(Disk.name($0)) }.map { Int(clamping: $0) } ?? ownSize
                let name = Disk.name(extended["path"] ?? Self.name(in: header))
                try readEntry(listing.path(of: name, in: archive), type: name.hasSuffix("/") ? "5" : type, size: size)
                extended = [:]
            }
            try skip(-position & 511)
        }
    }

    private static func name(in header: [UInt8]) -> [UInt8] {
        let prefix = header[257...].starts(with: "ustar\0".utf8) ? header[345..<500].prefix { $0 != 0 } : []
        return (prefix.isEmpty ? [] : prefix + [UInt8(ascii: "/")]) + header[..<100].prefix { $0 != 0 }
    }

    /// Each record is `LENGTH KEY=VALUE` and a newline.
    private static func paxRecords(_ body: [UInt8]) -> [String: [UInt8]] {
        var records: [String: [UInt8]] = [:]
        var rest: ArraySlice<UInt8> = body[...]
        while let length = Int(Disk.name(rest.prefix { $0 != 32 })), length > 0 {
            let record = rest.prefix(length).drop { $0 != 32 }.dropFirst().dropLast()
            let key = record.prefix { $0 != UInt8(ascii: "=") }
            if ["path", "size"].contains(Disk.name(key)) {
                records[Disk.name(key)] = Array(record.dropFirst(key.count + 1))
            }
            rest = rest.dropFirst(length)
        }
        return records
    }

    private mutating func readEntry(_ path: [String]?, type: Unicode.Scalar, size: Int) throws {
        guard size <= listing.limits.bytesOfTar - position else { throw tooLarge }
        guard let path, let name = path.last, type != "5" else { return try skip(size) }
        var data: Data?
        let isOfProgram: Bool = listing.isOfProgram(name) && !path.contains(where: ProgramFolders.generated.contains)
        let limits: IntakeLimits = ProgramPlace.isVendored(path) ? listing.limits.ofVendor : listing.limits
        if name.lowercased().hasSuffix(".swift"), size <= min(room.swift, listing.limits.bytesOfFile) {
            room.swift -= size
            data = Data(try read(size))
        } else if isOfProgram, size <= min(room.programs, limits.bytesOfFile) {
            room.programs -= size
            data = Data(try read(size))
        } else if Archive.stem(of: name) != nil, size <= room.archives {
            room.archives -= size
            data = Data(try read(size))
        } else {
            try skip(size)
        }
        let noRoom = Refusal(
            file.shown,
            "exceeds the limit of 32 MB of source files or \(listing.limits.bytesOfInnerArchive >> 20) MB of "
                + "archives: \(Archive.remedy)")
        try listing.add(
            Listing.File(
                path: path,
                kind: ["0", "\0", "7"].contains(type) ? .regular : ["1", "2"].contains(type) ? .link : .special,
                size: size,
                contents: { [data] in
                    guard let data else { throw noRoom }
                    return data
                }))
    }

    // MARK: - The stream

    private var tooLarge: Refusal {
        Refusal(
            file.shown, "unpacks to more than the limit of \(listing.limits.bytesOfTar >> 20) MB: \(Archive.remedy)")
    }

    private mutating func read(_ count: Int) throws -> [UInt8] {
        var bytes: [UInt8] = []
        while bytes.count < count {
            let received = try readSome(atMost: count - bytes.count)
            guard received > 0 else { throw file.damaged }
            bytes += buffer[..<received]
        }
        return bytes
    }

    private mutating func skip(_ count: Int) throws {
        let end = position + count
        while position < end {
            guard try readSome(atMost: end - position) > 0 else { throw file.damaged }
        }
    }

    /// Reads into `buffer`.
    /// - Returns: the number of bytes, which is 0 at the end.
    private mutating func readSome(atMost count: Int) throws -> Int {
        var request = pollfd(fd: stream.number, events: Int16(POLLIN), revents: 0)
        repeat { try listing.checkTime() } while poll(&request, 1, 100) <= 0
        let wanted = min(count, buffer.count)
        let received = max(0, Foundation.read(stream.number, &buffer, wanted))
        position += received
        guard position <= listing.limits.bytesOfTar else { throw tooLarge }
        return received
    }
}
