import Foundation

/// Why the process crashed, as far as that can be told afterwards.
enum CrashCause: Equatable {
    case exit
    case memory
    case recursion
    case overlap
    /// Swift's own words, such as `Index out of range`.
    case trap(String)
    case unknown

    private static let accessConflict: String = "Fatal access conflict"
    private static let commonMessages: [String] = [
        accessConflict, "Index out of range", "Unexpectedly found nil", "Range requires lowerBound <= upperBound",
        "Division by zero", "Array index is out of range", "Index out of bounds", "ArraySlice index is out of range",
        "Array replace: subrange extends past the end", "Can't drop a negative number of elements",
        "Can't take a suffix of negative length", "Can't remove last element from an empty collection",
        "Can't remove more items from a collection than it has",
        "Can't remove more items from a collection than it contains", "Can't take a prefix of negative length",
        "Negative value is not representable",
    ]

    /// - Parameters:
    ///   - message: what the runtime printed before it crashed.
    ///   - isOutOfMemory: whether the last system call failed for lack of memory.
    init(signal: Int32, message: String?, isOutOfMemory: Bool, backtrace: Backtrace) {
        let prefix: String = "Swift runtime failure: "
        if message?.hasPrefix("Fatal error: failed to allocate") ?? isOutOfMemory {
            self = .memory
        } else if [SIGSEGV, SIGBUS].contains(signal), backtrace.isCutOff {
            self = .recursion
        } else if message?.hasPrefix(Self.accessConflict) == true {
            self = .overlap
        } else if let text = message
            ?? backtrace.frames.first.flatMap({ $0.function.hasPrefix(prefix) ? $0.function : nil })
        {
            let words: String = text.replacing(/^(\S+:\d+: )?(Fatal error: |Swift runtime failure: )?/, with: "")
            self = .trap(String(words.trimmingCharacters(in: .whitespacesAndNewlines).prefix(300)))
        } else {
            self = .unknown
        }
    }

    /// The message of the last fatal error.
    static var runtimeMessage: String? {
        typealias Buffer = @convention(c) () -> UnsafePointer<UnsafePointer<CChar>?>
        let symbol: UnsafeMutableRawPointer? = dlsym(dlopen(nil, RTLD_NOW), "swift_getFatalErrorMessageBuffer")
        return symbol.flatMap { unsafeBitCast($0, to: Buffer.self)().pointee }.map { String(cString: $0) }
    }

    /// Swift's own words in `runtimeMessage`, if the trap is a common one.
    static var commonMessage: String? { runtimeMessage.flatMap { commonMessages.first(where: $0.contains) } }

    /// Like `Backtrace.location`, if the runtime's message names a lab's file. Some traps in async code have no line in
    /// the debug information.
    static func location(in message: String?) -> String {
        guard let found = message?.prefixMatch(of: /(\w+)\/([^\/:]+\.swift:\d+):/), LabName.lab(of: found.1) != nil
        else { return "" }
        return " at \(found.2)"
    }

    /// The end of a sentence that begins with "S1 crashed the whole process".
    var words: String {
        switch self {
        case .exit: " by calling exit."
        case .memory:
            ", because it ran out of memory. Check for a collection, or a number of tasks, that keeps growing."
        case .recursion: ", because its stack overflowed. Check for infinite recursion."
        case .overlap:
            ", because two accesses to a variable overlap. Check for code that uses a variable while it is an inout "
                + "argument, or while one of its mutating methods runs."
        case .trap(let text): ": \(text)\(text.hasSuffix(".") ? "" : ".")"
        case .unknown: ". Typical causes are an index out of range, unwrapping nil, an overflow and infinite recursion."
        }
    }
}
