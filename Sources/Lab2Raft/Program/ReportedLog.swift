import LabKit
import ProgramHost

/// A server's log and snapshot, as the program's effects have described them.
struct ReportedLog {
    /// No run comes near the upper bound. The invariants need memory for every index up to the highest that they see.
    static let indexes: Range<Int> = 0..<1_000_001

    private(set) var snapshotIndex: Int = 0
    private var snapshotTerm: Int = 0
    private var snapshot: Block
    /// Those after the snapshot.
    private var entries: [JSON] = []

    /// - Parameter saved: the Raft state that `storage(with:)` has made; nil for a new disk.
    init(restoring saved: JSON?, snapshot: Block) {
        self.snapshot = snapshot
        snapshotIndex = saved?["snapshotIndex"]?.integer ?? 0
        snapshotTerm = saved?["snapshotTerm"]?.integer ?? 0
        entries = saved?["entries"]?.list ?? []
    }

    var lastIndex: Int { snapshotIndex + entries.count }

    func term(at index: Int) -> Int? {
        guard index > 0, index >= snapshotIndex, index <= lastIndex else { return nil }
        return index == snapshotIndex ? snapshotTerm : entries[index - snapshotIndex - 1]["term"]?.integer
    }

    var fieldsOfStart: [JSON.Field] {
        let fields: [JSON.Field] = [
            ("index", .integer(snapshotIndex)), ("term", .integer(snapshotTerm)),
            ("data", .bytes(snapshot.bytes { _ in })),
        ]
        return [("snapshot", snapshotIndex == 0 ? .null : .object(fields)), ("entries", .list(entries))]
    }

    func storage(with state: JSON) -> Storage {
        let saved: JSON = .object([
            ("state", state), ("snapshotIndex", .integer(snapshotIndex)), ("snapshotTerm", .integer(snapshotTerm)),
            ("entries", .list(entries)),
        ])
        return Storage(raftState: Block { saved.wire }, snapshot: snapshot)
    }

    /// Carries out `append`, `truncate`, `compact` or `snapshotAt`.
    mutating func perform(_ effect: Effect) throws(ProgramFault) {
        // A program that saves its snapshots itself only describes them, and the invariants judge one that goes back.
        let isDescription: Bool = effect.name == "snapshotAt"
        let index: Int = try effect.integer("index", in: Self.indexes.dropFirst(isDescription ? 0 : 1))
        switch effect.name {
        case "append":
            guard index == lastIndex + 1 else {
                throw effect.fault(
                    "appends at index \(index), although the log ends at index \(lastIndex)",
                    remedy: "Report every change of the log. To replace entries, truncate first.")
            }
            // Go writes an empty slice as null, here and for the bytes of a snapshot.
            entries += try effect.get("entries", as: "a list of objects with an integer \"term\"") { value in
                value.isNull ? [] : value.list.flatMap { $0.allSatisfy { $0["term"]?.integer != nil } ? $0 : nil }
            }
            guard Self.indexes.contains(lastIndex) else {
                throw effect.fault("makes the log longer than \(Self.indexes.upperBound - 1) entries")
            }
        case "truncate":
            guard index > snapshotIndex else {
                throw effect.fault("truncates within the snapshot, which ends at index \(snapshotIndex)")
            }
            entries.removeLast(max(0, lastIndex - index + 1))
        default:
            guard index >= snapshotIndex || isDescription else {
                throw effect.fault(
                    "replaces a snapshot up to index \(snapshotIndex) with an older one",
                    remedy: "Ignore a snapshot that is older than the server's own.")
            }
            snapshotTerm = try effect.integer("term")
            if !isDescription { snapshot = Block(bytes: try effect.bytes("data")) }
            entries.removeFirst(index < snapshotIndex ? entries.count : min(entries.count, index - snapshotIndex))
            snapshotIndex = index
        }
    }
}
