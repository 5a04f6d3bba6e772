import Foundation
import XCTest

@testable import Grading

/// Archives as real programs write them, and damaged ones.
final class ArchiveTests: FolderTestCase {
    /// Long enough that DEFLATE uses dynamic Huffman codes and long-distance back-references.
    private lazy var source = (0..<1500).map { "let value\($0 * $0 % 977) = \($0 * 7919 % 10_007)\n" }.joined()

    override func setUpWithError() throws { try put("work/Lab2Raft/Raft.swift", source) }

    private func assertIsRead(_ path: String, line: UInt = #line) throws {
        XCTAssertEqual(try read(path).files, [raft[0]: Data(source.utf8)], path, line: line)
    }

    /// Builds a zip archive of one file without an external program, and optionally replaces some of its bytes.
    private func zip(replacing old: String = "", with new: String = "") throws -> Data {
        let archive = try read("work").zipArchive
        return old.isEmpty ? archive : Data(Array(archive).replacing(Array(old.utf8), with: Array(new.utf8)))
    }

    func testEveryTarFormatIsRead() throws {
        let long = String(repeating: "long", count: 24)
        try shell("mkdir -p \(long)/.build; cp -R work \(long); truncate -s 20M \(long)/film \(long)/.build/x")
        for format in ["gnu", "pax", "ustar"] {
            try shell("tar --format=\(format) -czf \(format).tgz ./\(long)")
            try assertIsRead("\(format).tgz")
        }
        try shell("tar --sparse -cf sparse.TAR \(long); cp gnu.tgz renamed.zip; cp gnu.tgz no-suffix")
        for name in ["sparse.TAR", "renamed.zip", "no-suffix"] { try assertIsRead(name) }
    }

    func testBzip2XzAndZstdAreRead() throws {
        for (program, suffix) in [("bzip2", "bz2"), ("xz", "xz"), ("zstd", "zst")] {
            try require(program)
            try shell("tar -c work | \(program) >a.tar.\(suffix)")
            try assertIsRead("a.tar.\(suffix)")
        }
    }

    func testZipVariantsAreReadButEncryptionAndLinksAreRefused() throws {
        try require("zip")
        try put("work/Lab2Raft/Small.txt", "a")
        // Stored, fastest, best, Zip64, data descriptors, and a stream.
        for (index, options) in ["-0", "-1", "-9", "-fz", "-fd"].enumerated() {
            try shell("zip -qr \(options) \(index).zip work")
            try assertIsRead("\(index).zip")
        }
        try shell("zip -qr - work | cat >stream.zip; echo a comment | zip -qz 1.zip")
        for name in ["stream.zip", "1.zip"] { try assertIsRead(name) }
        try shell("zip -qr -P secret locked.zip work; ln -s /etc/passwd work/Lab2Raft/L.swift; zip -qry link.zip work")
        assertRefused("locked.zip", #""locked.zip" is encrypted"#)
        assertRefused("link.zip", "is a link")
    }

    func testInflaterDecodesGzipOutput() throws {
        for text in ["", "a", "aaaaaaaaaaaaaaaaaaaaaaaa", String(repeating: "a", count: 3000), source] {
            try put("text", text)
            try shell("gzip -nf text")
            let stream = Array(try Data(contentsOf: URL(fileURLWithPath: "\(folder)/text.gz")).dropFirst(10))
            XCTAssertEqual(Inflater.inflate(stream, size: text.utf8.count), Array(text.utf8))
            if !text.isEmpty { XCTAssertNil(Inflater.inflate(stream, size: text.utf8.count - 1)) }
        }
    }

    func testWrittenZipIsReadableByKitAndUnzip() throws {
        try put("a.zip", zip())
        try assertIsRead("a.zip")
        try require("unzip")
        try shell("unzip -q a.zip; cmp Labs/Lab2Raft/Raft.swift work/Lab2Raft/Raft.swift")
    }

    func testBackslashesAreAcceptedAndPathTraversalIsRefused() throws {
        try put("windows.zip", zip(replacing: "Labs/Lab2Raft/", with: "Labs\\Lab2Raft\\"))
        try assertIsRead("windows.zip")
        for start in ["../a/", "/abc/", "..\\a\\"] {
            try put("a.zip", zip(replacing: "Labs/", with: start))
            assertRefused("a.zip", "leads out of the archive")
        }
        try shell("cd work; tar -Pcf ../a.tar ../work")
        assertRefused("a.tar", "leads out of the archive")
    }

    func testNestedArchivesAreReadWithinLimits() throws {
        try put("a/Lab 2.ZIP", zip())
        try put("a/report.pdf")
        try shell("tar -czf b.tgz a; tar -cf c.tar b.tgz; mkdir d; tar -czf d/Lab2Raft.tgz -C work/Lab2Raft .")
        for name in ["a", "b.tgz", "c.tar", "d"] { try assertIsRead(name) }
        limits.archives = 2
        assertRefused("c.tar", "the limit of 2 archives")
        limits.bytesOfInnerArchive = 100
        assertRefused("b.tgz", "the limit for an archive inside an archive")
    }

    func testTwoDifferentArchivesAreRefused() throws {
        try shell("mkdir a; tar -czf a/old.tgz work; echo // >>work/Lab2Raft/Raft.swift; tar -czf a/new.tgz work")
        assertRefused("a", #"twice, in "new.tgz/work/Lab2Raft" and in "old.tgz/work/Lab2Raft""#)
    }

    func testUnsupportedAndDamagedArchivesAreRefused() throws {
        try put("empty.zip", "")
        try put("a.7z", Data([0x37, 0x7a, 0xbc, 0xaf, 0x27, 0x1c]))
        try put("rar.zip", "Rar!\u{1a}\u{7}")
        try put("a.pdf", "%PDF-1.4")
        try put("cut.zip", zip().dropLast(30))
        try put("changed.zip", zip(replacing: "value1 ", with: "value2 "))
        try put("none.zip", Data([0x50, 0x4b, 5, 6]) + Data(count: 18))
        try shell("tar -czf a.tgz work; head -c -4 a.tgz >cut.tgz; tar -c work >a.tar; head -c 9000 a.tar >cut.tar")
        assertRefused("empty.zip", "is empty (0 bytes)")
        assertRefused("a.7z", "is a .7z archive, which is not supported")
        assertRefused("rar.zip", "is a .rar archive, which is not supported")
        assertRefused("a.pdf", "is not a Swift file, a zip archive or a tar archive")
        assertRefused("none.zip", "it is empty")
        for name in ["cut.zip", "changed.zip", "cut.tgz", "cut.tar"] {
            assertRefused(name, "is damaged or was cut off")
        }
    }

    func testArchiveBombsAreRefusedBeforeUnpacking() throws {
        try shell("truncate -s 100G zeros; tar -c zeros | head -c 4096 | gzip >bomb.tgz; tar -c work >a.tar")
        assertRefused("bomb.tgz", "the limit of 2048 MB")
        try shell("(cat a.tar; head -c 3M /dev/zero) | gzip >tail.tgz")
        limits.bytesOfTar = 1 << 20
        assertRefused("tail.tgz", "the limit of 1 MB")
    }

    func testCorruptByteNeverCrashesOrAltersSource() throws {
        try put("work/Lab2Raft/Raft.swift", String(source.prefix(300)))
        let expected = try read("work").files.values.first
        try require("zip")
        try shell("zip -qDX -fz good.zip work/Lab2Raft/Raft.swift")
        let good = try Data(contentsOf: URL(fileURLWithPath: "\(folder)/good.zip"))
        for index in good.indices {
            var bad = good
            bad[index] = bad[index] == 0xff ? 0 : 0xff
            try put("bad.zip", bad)
            if case .success(let taken) = try Submission.read("\(folder)/bad.zip", labs: labs) {
                XCTAssertEqual(taken.files.values.first, expected, "byte \(index)")
            }
        }
    }
}
