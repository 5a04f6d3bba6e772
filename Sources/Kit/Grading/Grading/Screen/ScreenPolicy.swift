/// What lab code may use, and why it may not use the rest.
package struct ScreenPolicy: Sendable {
    /// The modules that a submission defines or builds on.
    let labs: [String]
    /// The names that the instructor passed to `--allow`.
    let allowed: Set<String>

    /// The modules that hold the labs' contracts.
    private static let kits: [String] = ["LabKit", "MITKit"]

    package init(labs: [String], allowed: Set<String> = []) {
        self.labs = labs
        self.allowed = allowed
    }

    /// Whether a declaration belongs to a lab, LabKit or MITKit, and not to Swift or Foundation.
    /// - Parameter declaration: its USR. In a lab's extension of a LabKit type, mangling may abbreviate the lab's name.
    func isLabDeclaration(_ declaration: String) -> Bool {
        (Self.kits + labs).contains { declaration.contains("\($0.utf8.count)\($0)") }
    }

    // MARK: - Imports

    func mayImport(_ module: String) -> Bool {
        (Self.kits + labs).contains(module)
            || ["Foundation", "FoundationEssentials", "RegexBuilder", "Swift", "Synchronization"].contains(
                module)
    }

    // MARK: - Attributes

    /// The refused attributes, by their kind in the syntax tree. `SourceScreen` also refuses all that begin with `@_`.
    static let attributes = [
        "cdecl_attr": "@c", "section_attr": "@section", "used_attr": "@used", "objc_impl_attr": "@implementation",
    ]
    static let attributeReason = "changes how the program is linked: remove it"

    // MARK: - Symbols of object files

    /// The C symbols that are allowed: arithmetic, strings, printing, and what the compiler itself calls.
    static let allowedCSymbols: Set<String> = [
        "abs", "acos", "acosh", "asin", "asinh", "atan", "atan2", "atanh", "bcmp", "cbrt", "ceil", "copysign", "cos",
        "cosh", "erf", "erfc", "exp", "exp2", "expm1", "fabs", "fdim", "floor", "fma", "fmax", "fmin", "fmod", "frexp",
        "hypot", "ilogb", "labs", "ldexp", "lgamma", "llabs", "log", "log10", "log1p", "log2", "logb", "lround",
        "memchr", "memcmp", "memcpy", "memmove", "memset", "modf", "nan", "nearbyint", "nextafter", "pow", "remainder",
        "remquo", "rint", "round", "scalbn", "sin", "sinh", "sqrt", "strcmp", "strlen", "strncmp", "tan", "tanh",
        "tgamma", "trunc", "fflush", "fputs", "putchar", "puts", "stderr", "stdout", "isalpha", "isdigit", "isspace",
        "toupper", "tolower",
        // The compiler calls these for in-place access through a getter and a setter. A direct call involves a pointer,
        // which `MemoryScreen` refuses.
        "malloc", "free",
        // Used by Mutex, blocks, the linker and 128-bit arithmetic.
        "syscall", "__tls_get_addr", "__stack_chk_fail", "_Block_copy", "_Block_release", "_NSConcreteStackBlock",
        "_NSConcreteGlobalBlock", "_GLOBAL_OFFSET_TABLE_", "__dso_handle", "__divti3", "__modti3", "__udivti3",
        "__umodti3", "__multi3", "__muloti4",
        // On ARM, the stack protector reads this variable instead of thread-local storage.
        "__stack_chk_guard",
    ]

    /// The helpers that compilers for ARM call for atomic operations, which are instructions on x86-64. They are listed
    /// in full, because other names with this prefix do other things.
    private static let atomicHelpers: Set<String> = Set(
        ["cas", "swp", "ldadd", "ldclr", "ldeor", "ldset"].flatMap { (operation: String) -> [String] in
            [1, 2, 4, 8, 16].flatMap { (bytes: Int) -> [String] in
                ["relax", "acq", "rel", "acq_rel"].map { "__aarch64_\(operation)\(bytes)_\($0)" }
            }
        })

    /// Why a C symbol is refused; nil if it is allowed.
    static func reason(ofC symbol: String) -> String? {
        if symbol.hasSuffix("_hook") { return "changes how Swift runs tasks" }
        if symbol.hasPrefix("swift_") || symbol.hasPrefix("_swift") || symbol.hasPrefix("__swift") { return nil }
        if atomicHelpers.contains(symbol) { return nil }
        if ["f", "l"].contains(where: { symbol.hasSuffix($0) && allowedCSymbols.contains(String(symbol.dropLast())) }) {
            return nil
        }
        return allowedCSymbols.contains(symbol) ? nil : "is an operating system call, which labs may not use"
    }

    /// The modules whose symbols are all refused.
    private static let refusedModules: [(name: String, reason: String)] = [
        ("XCTest", "is for tests only"), ("Testing", "is for tests only"), ("Harness", "is part of the graders"),
        ("LabHarness", "is part of the graders"), ("Simulation", "is part of the graders"),
        ("LabRPC", "is part of the graders"), ("SimulatedWorld", "is part of the graders"),
        ("Linearizability", "is part of the graders"), ("LinearizabilityCore", "is part of the graders"),
        ("LinearizabilitySearch", "is part of the graders"),
        ("Glibc", "is an operating system call, which labs may not use"),
        ("Dispatch", "starts threads: use Task and node.clock"),
        ("FoundationNetworking", "uses the real network"), ("Distributed", "uses the real network"),
        ("_Differentiation", "is not allowed in a lab"), ("Cxx", "is not Swift"),
    ]

    private static let system = "uses files, processes, threads or the network: use the Node instead"
    private static let reflection = "uses reflection, which could read the graders' state"
    private static let shared = "is shared by all servers: send a message instead"
    private static let uninitialised = "exposes uninitialised memory: use an Array"

    /// The refused declarations of Swift and Foundation: a substring of the demangled symbol, and the identifier in the
    /// source.
    private static let refusedDeclarations: [(text: String, word: String, reason: String)] =
        [
            "Process", "FileHandle", "FileManager", "ProcessInfo", "Thread", "Pipe", "Bundle", "Host", "Port",
            "SocketPort",
            "RunLoop", "Timer", "OperationQueue", "Operation", "BlockOperation", "NotificationCenter", "UserDefaults",
            "InputStream", "OutputStream", "Stream", "URLSession", "URLResourceValues", "FileWrapper", "NSCondition",
            "NSConditionLock",
        ].flatMap { name in
            ["Foundation", "FoundationEssentials"].map { ("\($0).\(name)", name, system) }
        } + [
            ("contentsOf: ", "contentsOf", system), ("contentsOfFile: ", "contentsOfFile", system),
            ("write(to: ", "write", system), (".write<A where A1: Swift.StringProtocol>(toFile", "write", system),
            ("Swift.CommandLine", "CommandLine", system), ("Swift.readLine", "readLine", system),
            ("Swift.Mirror", "Mirror", reflection), ("Swift.dump", "dump", reflection),
            ("Swift._forEachField", "_forEachField", reflection), ("Swift._typeByName", "_typeByName", reflection),
            ("Swift._getTypeByMangledName", "_getTypeByMangledName", reflection),
            ("Foundation.NSClassFromString", "NSClassFromString", reflection),
            ("Swift.ManagedBuffer", "ManagedBuffer", uninitialised),
            ("Swift.ManagedBufferPointer", "ManagedBufferPointer", uninitialised),
            ("Foundation.Progress", "Progress", shared),
            ("setUserInfoValueProvider", "setUserInfoValueProvider", shared),
            ("Swift.globalConcurrentExecutor", "globalConcurrentExecutor", "starts threads: use Task"),
        ]

    /// The only `NS` types that are allowed. Others, such as the old collections, are not memory-safe or start threads.
    private static let allowedClasses: Set<String> = [
        "NSCache", "NSCalendar", "NSCoding", "NSCopying", "NSDate", "NSDecimalNumber", "NSError", "NSLocale", "NSLock",
        "NSLocking", "NSNull", "NSNumber", "NSObject", "NSObjectProtocol", "NSRecursiveLock", "NSRegularExpression",
        "NSTextCheckingResult", "NSTimeZone", "NSUUID",
    ]

    /// Why a Swift symbol is refused, and its identifier in the source; nil if it is allowed.
    static func reason(ofSwift demangled: String) -> (word: String, reason: String)? {
        // Array.append(contentsOf:) reads no file.
        if demangled.contains("contentsOf: "), !demangled.contains("URL"), !demangled.contains("contentsOfFile") {
            return nil
        }
        for (name, reason) in refusedModules where demangled.mentions(name + ".") || demangled.contains("in \(name))") {
            return (demangled.word(after: name + "."), reason)
        }
        if let lab = demangled.firstMatch(of: /((?:Lab|MIT)[0-9][A-Za-z]*(?:Grading|Rules))\./) {
            return (String(lab.output.1), "is part of the graders")
        }
        if let found = refusedDeclarations.first(where: { demangled.mentions($0.text) }) {
            return (found.word, found.reason)
        }
        // Static variables of Foundation, such as `static Foundation.NSTimeZone.default.setter`.
        if let setter = demangled.firstMatch(of: /static .*Foundation\.[A-Za-z]+\.([A-Za-z]+)\.setter/) {
            return (String(setter.output.1), shared)
        }
        // Match `NS` types, as in `Foundation.NSMutableData.resetBytes`, but not functions like `NSMaxRange(`.
        let old = demangled.matches(of: /\bFoundation\.(NS[A-Za-z]+)\b(?!\()/).map { String($0.output.1) }
        return old.first { !allowedClasses.contains($0) }.map {
            ($0, "is not memory-safe, or starts threads: use String, Array, Data, Set or Dictionary")
        }
    }

    /// The prefixes of the sections that ordinary Swift code has.
    static let sections = [
        ".text", ".data", ".rodata", ".bss", ".tbss", ".tdata", "swift5_", ".swift", ".rela", ".debug", ".eh_frame",
        ".note", ".comment", ".linker-options", ".symtab", ".strtab", ".shstrtab", ".group", ".llvm",
        ".gcc_except_table",
        ".gnu", ".deplibs", ".addrsig",
    ]
    static let startupSections = [".init_array", ".fini_array", ".preinit_array", ".ctors", ".dtors", ".init", ".fini"]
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
