/// The declarations of Swift and Foundation that lab code may use.
extension ScreenPolicy {
    private static let graders: String = "is part of the graders: use LabKit"
    private static let files: String =
        "uses files, which could hold secrets or outlive a crash: use node.log or node.disk"
    private static let threads: String =
        "can run code on another thread: use an actor, Task, node.clock or Mutex"
    private static let network: String = "uses the real network: send a message to a peer"
    private static let reflection: String =
        #"uses reflection, which could reach other servers: write "\(value)" or String(reflecting: value)"#
    private static let shared: String = "is shared by all servers: keep state in your actor, and send messages"
    private static let uninitialised: String = "exposes uninitialised memory: use an Array"
    private static let recognition: String =
        #"shows which test is running: read a setting from ProcessInfo.processInfo.environment["NAME"]"#
    static let fileHandle: String =
        "can read and write files: use node.log, or FileHandle.standardError.write(Data(text.utf8))"

    /// The modules whose symbols are refused, except for `allowedMembers`.
    private static let refusedModules: [(name: String, reason: String)] =
        ["Harness", "HarnessCore", "LabHarness", "Simulation", "LabRPC", "SimulatedWorld"].map { ($0, graders) }
        + ["Linearizability", "LinearizabilityCore", "LinearizabilitySearch"].map { ($0, graders) }
        + testLibraries.sorted().map { ($0, "can reach the running tests: keep tests out of the lab's folder") }
        + [
            ("Glibc", systemCall), ("Dispatch", threads), ("FoundationNetworking", network), ("Distributed", network),
            ("_Differentiation", "is not memory-safe: remove it"), ("Cxx", "is not memory-safe: remove it"),
        ]

    /// The refused types of Foundation, except for `allowedMembers`.
    private static let refusedTypes: [(names: [String], reason: String)] = [
        (["FileHandle"], fileHandle),
        (["FileManager", "FileWrapper", "Bundle", "Pipe", "URLResourceValues"], files),
        (["InputStream", "OutputStream", "Stream"], files),
        (["Process"], "starts another program: remove it"),
        (["ProcessInfo"], "can show which test is running, or pass data between servers: use only its environment"),
        (["Host", "Port", "SocketPort", "URLSession"], network),
        (["Thread"], "can start threads, and show which test is running: use Task, or fatalError() for a backtrace"),
        (["RunLoop", "Timer", "OperationQueue", "Operation", "BlockOperation"], threads),
        (["NotificationCenter", "UserDefaults", "Progress"], shared),
    ]

    /// The refused declarations: a substring of the demangled symbol, and the identifier in the source.
    private static let refusedDeclarations: [(text: String, word: String, reason: String)] =
        refusedTypes.flatMap { names, reason in
            names.flatMap { name in ["Foundation", "FoundationEssentials"].map { ("\($0).\(name)", name, reason) } }
        } + [
            ("contentsOf: ", "contentsOf", files), ("contentsOfFile: ", "contentsOfFile", files),
            ("write(to: ", "write", files), (".write<A where A1: Swift.StringProtocol>(toFile", "write", files),
            ("Swift.CommandLine", "CommandLine", recognition),
            ("Swift.Mirror", "Mirror", reflection), ("Swift.dump", "dump", reflection),
            ("Swift._forEachField", "_forEachField", reflection), ("Swift._typeByName", "_typeByName", reflection),
            ("Swift._getTypeByMangledName", "_getTypeByMangledName", reflection),
            ("Foundation.NSClassFromString", "NSClassFromString", reflection),
            ("Swift.ManagedBuffer", "ManagedBuffer", uninitialised),
            ("Swift.ManagedBufferPointer", "ManagedBufferPointer", uninitialised),
            ("setUserInfoValueProvider", "setUserInfoValueProvider", shared),
            ("Swift.globalConcurrentExecutor", "globalConcurrentExecutor", threads),
        ]

    /// Calls of a class's methods may leave no symbol, so `FileHandleScreen` checks these in the source as well.
    static let membersOfFileHandle: [String] = ["standardError", "standardOutput", "write", "fileDescriptor"]

    /// The harmless members of refused types. They print, read the environment or the clock, or block the caller.
    private static let allowedMembers: [String: [String]] = [
        "Foundation.FileHandle": membersOfFileHandle,
        "FoundationEssentials.ProcessInfo": [
            "processInfo", "environment", "systemUptime", "processorCount", "activeProcessorCount",
        ],
        "Dispatch.DispatchTime": ["now", "uptimeNanoseconds", "distance", "advanced", "<", "=="],
        "Dispatch.DispatchTimeInterval": ["=="],
        "Dispatch.DispatchTimeoutResult": ["=="],
        "Dispatch.DispatchSemaphore": ["__allocating_init", "wait", "signal"],
    ]

    /// The only `NS` types that are allowed. Others, such as the old collections, are not memory-safe or start threads.
    private static let allowedClasses: Set<String> = [
        "NSCache", "NSCalendar", "NSCoding", "NSCondition", "NSConditionLock", "NSCopying", "NSDate", "NSDecimalNumber",
        "NSError", "NSLocale", "NSLock", "NSLocking", "NSNull", "NSNumber", "NSObject", "NSObjectProtocol",
        "NSRecursiveLock", "NSRegularExpression", "NSTextCheckingResult", "NSTimeZone", "NSUUID",
    ]

    // These are compiled only once, because there are thousands of symbols. Matching does not change a `Regex`.
    nonisolated(unsafe) private static let timeArithmetic: Regex<Substring> =
        /^Dispatch\.[-+] infix\(Dispatch\.DispatchTime,/
    nonisolated(unsafe) private static let identity: Regex<(Substring, Substring)> =
        /(?:type metadata(?: accessor)?|nominal type descriptor) for (\w+\.\w+)/
    nonisolated(unsafe) private static let comparison: Regex<(Substring, Substring)> =
        /protocol (?:conformance descriptor|witness table) for (\w+\.\w+) : Swift\.(?:Equa|Compa)\w+ in \w+/
    nonisolated(unsafe) private static let member: Regex<(Substring, Substring, Substring)> =
        /(?:static )?(\w+\.\w+)\.(\w+|<|==)/
    nonisolated(unsafe) private static let moduleOfGraders: Regex<(Substring, Substring)> =
        /((?:Lab|MIT)[0-9][A-Za-z]*(?:Grading|Rules))\./
    nonisolated(unsafe) private static let staticSetter: Regex<(Substring, Substring)> =
        /static .*Foundation\.[A-Za-z]+\.([A-Za-z]+)\.setter/
    nonisolated(unsafe) private static let oldType: Regex<(Substring, Substring)> =
        /\bFoundation\.(NS[A-Za-z]+)\b(?!\()/

    /// Whether a symbol is one of `allowedMembers`, or merely identifies such a type.
    private static func isAllowedMember(_ demangled: String) -> Bool {
        if demangled.contains(timeArithmetic) { return true }
        if let type = demangled.wholeMatch(of: identity)?.output.1 ?? demangled.wholeMatch(of: comparison)?.output.1 {
            return allowedMembers[String(type)] != nil
        }
        guard let member = demangled.prefixMatch(of: member) else { return false }
        return allowedMembers[String(member.output.1)]?.contains(String(member.output.2)) == true
    }

    /// Why a Swift symbol is refused, and its identifier in the source; nil if it is allowed.
    static func reason(ofSwift demangled: String) -> (word: String, reason: String)? {
        if isAllowedMember(demangled) { return nil }
        // Array.append(contentsOf:) reads no file.
        if demangled.contains("contentsOf: "), !demangled.contains("URL"), !demangled.contains("contentsOfFile") {
            return nil
        }
        for (name, reason) in refusedModules where demangled.mentions(name + ".") || demangled.contains("in \(name))") {
            return (demangled.word(after: name + "."), reason)
        }
        if let lab = demangled.firstMatch(of: moduleOfGraders) {
            return (String(lab.output.1), graders)
        }
        if let found = refusedDeclarations.first(where: { demangled.mentions($0.text) }) {
            return (found.word, found.reason)
        }
        // Static variables of Foundation, such as `static Foundation.NSTimeZone.default.setter`.
        if let setter = demangled.firstMatch(of: staticSetter) {
            return (String(setter.output.1), shared)
        }
        // Match `NS` types, as in `Foundation.NSMutableData.resetBytes`, but not functions like `NSMaxRange(`.
        let old = demangled.matches(of: oldType).map { String($0.output.1) }
        return old.first { !allowedClasses.contains($0) }.map {
            ($0, "is not memory-safe, or starts threads: use String, URL, Array, Data, Set or Dictionary")
        }
    }
}

extension String {
    /// Whether the text contains `name` as a whole word. A type's name must not follow a dot either, but a member's
    /// name may.
    fileprivate func mentions(_ name: String) -> Bool {
        var rest = self[...]
        while let range = rest.range(of: name) {
            let before = range.lowerBound > startIndex ? self[index(before: range.lowerBound)] : " "
            let after = range.upperBound < endIndex ? self[range.upperBound] : " "
            let isEnd = !(name.last?.isLetter ?? false) || !(after.isLetter || after.isNumber || after == "_")
            if !(before.isLetter || before.isNumber || before == "_" || before == "."), isEnd { return true }
            if name.first?.isLetter == false || name.first?.isLowercase == true, isEnd { return true }
            rest = rest[range.upperBound...]
        }
        return false
    }

    /// The identifier after the first occurrence of `text`.
    fileprivate func word(after text: String) -> String {
        guard let range = range(of: text) else { return text }
        let word = self[range.upperBound...].prefix { $0.isLetter || $0.isNumber || $0 == "_" }
        return word.isEmpty ? String(text.dropLast()) : String(word)
    }
}
