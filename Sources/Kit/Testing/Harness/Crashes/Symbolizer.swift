import Foundation

/// One call in a backtrace.
struct Frame: Hashable, Decodable {
    /// The function's mangled name.
    let function: String
    let file: String
    /// Zero if the code has no debug information, like the kit's.
    let line: Int

    private enum CodingKeys: String, CodingKey {
        case function = "FunctionName"
        case file = "FileName"
        case line = "Line"
    }
}

/// Turns addresses into files and lines with the toolchain's `llvm-symbolizer`. That is fast enough for every crash,
/// unlike Swift's backtracer.
enum Symbolizer {
    private struct Answer: Decodable {
        let frames: [Frame]?

        private enum CodingKeys: String, CodingKey { case frames = "Symbol" }
    }

    /// Nil if there is no symbolizer, and under `labs grade`, which discards the reports.
    static let program: String? = {
        #if os(Linux)
            guard !LabEnvironment.current.isGradingSubmission else { return nil }
            // The runtime is in usr/lib/swift/linux, and the program in usr/bin.
            let runtime: String? = dlsym(dlopen(nil, RTLD_NOW), "swift_retain").flatMap {
                image(containing: UInt(bitPattern: $0))?.path
            }
            let toolchain: [String] =
                runtime.map { [$0.prefix($0.count - "libswiftCore.so".count) + "../../../bin"] } ?? []
            let search: [String] = ProcessInfo.processInfo.environment["PATH", default: ""].components(separatedBy: ":")
            return (toolchain + search).map { $0 + "/llvm-symbolizer" }.first { access($0, X_OK) == 0 }
        #else
            return nil
        #endif
    }()

    /// The frames of each stack, innermost first. An address gives several frames if calls were inlined.
    static func frames(of stacks: [[UInt]]) -> [[Frame]] {
        guard let program else { return [] }
        let queries: [(address: UInt, text: String)] = Set(stacks.joined()).sorted().compactMap { address in
            image(containing: address).map { (address, "\"\($0.path)\" 0x\(String(address - $0.base, radix: 16))") }
        }
        guard !queries.isEmpty else { return [] }
        let words: [String] = [program, "--output-style=JSON", "--no-demangle"] + queries.map(\.text)
        let output: Data? = ForkedCopy.output { descriptor in
            dup2(descriptor, STDOUT_FILENO)
            // It must not download debug information.
            unsetenv("DEBUGINFOD_URLS")
            alarm(60)
            execv(program, words.map { strdup($0) } + [nil])
        }
        guard let answers = try? JSONDecoder().decode([Answer].self, from: output ?? Data()) else { return [] }
        let frames: [UInt: [Frame]] = Dictionary(
            uniqueKeysWithValues: zip(queries, answers).map { ($0.address, $1.frames ?? []) })
        return stacks.map { $0.flatMap { frames[$0] ?? [] } }
    }

    /// The program or library that holds an address.
    private static func image(containing address: UInt) -> (path: String, base: UInt)? {
        // The four pointers of `Dl_info`, which Glibc's module does not export. It begins with the path and the base.
        typealias Lookup = @convention(c) (UInt, UnsafeMutablePointer<UnsafePointer<CChar>?>) -> Int32
        var info: [UnsafePointer<CChar>?] = [nil, nil, nil, nil]
        guard let lookUp = dlsym(dlopen(nil, RTLD_NOW), "dladdr").map({ unsafeBitCast($0, to: Lookup.self) }),
            lookUp(address, &info) != 0, let name = info[0].map({ String(cString: $0) })
        else { return nil }
        return (
            name == CommandLine.arguments[0] ? TestProcess.current.program ?? name : name, UInt(bitPattern: info[1])
        )
    }

    static func demangled(_ name: String) -> String {
        typealias Demangle =
            @convention(c) (UnsafePointer<CChar>, Int, UInt, UInt, UInt32) ->
            UnsafeMutablePointer<CChar>?
        guard let symbol = dlsym(dlopen(nil, RTLD_NOW), "swift_demangle"),
            let text = unsafeBitCast(symbol, to: Demangle.self)(name, name.utf8.count, 0, 0, 0)
        else { return name }
        defer { free(text) }
        return String(cString: text)
    }
}
