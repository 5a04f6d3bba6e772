import Foundation
import Harness
import KitSupport
import RunRecord
import Wire

/// The fields of a request or a reply that the paper names, read without the solution's types.
struct MessageFields: Decodable {
    private struct Key: CodingKey {
        let stringValue: String
        var intValue: Int? { nil }

        init(stringValue: String) { self.stringValue = stringValue }
        init?(intValue: Int) { nil }
    }

    private struct Entry: Decodable {
        let term: Int

        init(from decoder: any Decoder) throws {
            let fields: KeyedDecodingContainer<Key> = try decoder.container(keyedBy: Key.self)
            let usual: Key = Key(stringValue: "term")
            let key: Key? =
                fields.contains(usual) ? usual : fields.allKeys.first { $0.stringValue.looseSpelling == "term" }
            term = try fields.decode(Int.self, forKey: key ?? usual)
        }
    }

    private var numbers: [PaperName: Int] = [:]
    private var flags: [PaperName: Bool] = [:]
    private var entryTerms: [Int]?
    /// `voteGranted`, `success` or `done`.
    private(set) var flag: Bool?
    /// The leader's request that the fields identify, if they include none of another request.
    private(set) var kind: PaperName?

    init(_ bytes: [UInt8]) { if let read = try? WireDecoder().decode(Self.self, from: bytes) { self = read } }

    /// One type may serve as the reply to all requests, and have a flag for each.
    init(_ bytes: [UInt8], answering kind: PaperName) {
        self.init(bytes)
        flag = flags[kind == .requestVote ? .voteGranted : .success] ?? flag
    }

    init(from decoder: any Decoder) throws {
        let fields: KeyedDecodingContainer<Key> = try decoder.container(keyedBy: Key.self)
        for key in fields.allKeys {
            for name in PaperName.named(key.stringValue) {
                switch name {
                case .entries: entryTerms = (try? fields.decode([Entry].self, forKey: key))?.map { $0.term }
                case .voteGranted, .success, .done:
                    guard flags[name] == nil || key.stringValue.looseSpelling != "ok" else { continue }
                    flag = try? fields.decode(Bool.self, forKey: key)
                    flags[name] = flag
                default:
                    // The paper's own spelling wins. Sums of 32-bit numbers cannot overflow.
                    guard numbers[name] == nil || key.stringValue.looseSpelling == name.rawValue.looseSpelling else {
                        continue
                    }
                    numbers[name] = (try? fields.decode(Int32.self, forKey: key)).map { Int($0) }
                }
            }
        }
        switch (numbers[.lastLogTerm], numbers[.prevLogTerm], numbers[.lastIncludedTerm]) {
        case (nil, _?, nil) where entryTerms != nil: kind = .appendEntries
        case (nil, nil, _?) where entryTerms == nil: kind = .installSnapshot
        default: break
        }
    }

    subscript(name: PaperName) -> Int {
        get throws {
            guard let number = numbers[name] else { throw name }
            return number
        }
    }

    /// The terms of the entries.
    var entries: [Int] {
        get throws {
            guard let entryTerms else { throw PaperName.entries }
            return entryTerms
        }
    }

    /// Any message in the solution's own names, such as `(term: 2, entries: [3 items])`.
    static func words(_ bytes: [UInt8]) -> String {
        let json: JSONText = JSONText()
        json.append(wire: bytes)
        let text: String = RecordParser.value(of: json.bytes[...])?.literal(isShort: true) ?? ""
        let short: String = text.count > 160 ? "\(text.prefix(160))…)" : text
        return short.hasPrefix("(") ? short : "(\(short))"
    }
}

/// One of the paper's three requests.
final class PaperRequest {
    let kind: PaperName
    let fields: MessageFields
    let term: Int
    /// The names of its sender and its receiver.
    let from, to: String
    private let bytes: [UInt8]

    init(_ kind: PaperName, _ bytes: [UInt8], from: String, to: String) throws {
        self.kind = kind
        self.bytes = bytes
        self.from = from
        self.to = to
        fields = MessageFields(bytes)
        term = try fields[.term]
    }

    /// Each sending needs an object of its own, because replies are matched to it by identity.
    init(repeating other: PaperRequest) {
        kind = other.kind
        bytes = other.bytes
        from = other.from
        to = other.to
        fields = other.fields
        term = other.term
    }

    /// `==` on arrays is slow in a debug build.
    func hasBytes(_ other: [UInt8]) -> Bool { bytes.count == other.count && memcmp(bytes, other, bytes.count) == 0 }

    subscript(name: PaperName) -> Int { get throws { try fields[name] } }

    /// The last index that a leader's request covers.
    var end: Int {
        get throws {
            try kind == .appendEntries ? self[.prevLogIndex] + fields.entries.count : self[.lastIncludedIndex]
        }
    }

    /// Its first entry that a log lacks or has with another term, apart from those in the snapshot.
    func firstEntry(notIn state: ServerState) throws -> (index: Int, term: Int)? {
        try zip((self[.prevLogIndex] + 1)..., fields.entries).first { state.holds($0.0, term: $0.1) == false }
    }

    var words: String {
        guard let terms = try? fields.entries, !terms.isEmpty, let previous = try? self[.prevLogIndex] else {
            return kind.rawValue + MessageFields.words(bytes)
        }
        return "\(kind.rawValue)\(MessageFields.words(bytes)), with \(ServerState.words(terms, after: previous))"
    }
}
