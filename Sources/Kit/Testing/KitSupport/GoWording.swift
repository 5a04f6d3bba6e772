import Foundation

extension String {
    /// The graders' own words, with the names of MIT's interface if the solution is in Go.
    package var forSolution: String { TestedProgram.go == nil ? self : inGo }

    package var inGo: String {
        Self.phrases.reduce(self) { $0.replacingOccurrences(of: $1.swift, with: $1.go, options: .regularExpression) }
    }

    /// In the order in which they are replaced. The patterns are narrow, because a message may quote the solution.
    private static let phrases: [(swift: String, go: String)] = [
        (#" ?(Does|Do) (inspect|status)\(\) [^?]*\?"#, ""), (#", and does inspect\(\) [^?]*\?"#, "?"),
        (#", and awaits each call of `apply` before the next"#, ""),
        (#"Is there an await between"#, "Is the lock released between"),
        (#"with no await in between"#, "without releasing the lock in between"),
        (#"during an await"#, "while the lock is released"),
        (#"before the next await"#, "before it releases the lock"),
        (#"before an await"#, "before the lock was released"),
        (#"at every `await`"#, "wherever they release the lock"),
        (
            #"Is each call of apply awaited before the next\? Does only one task call apply"#,
            "Does only one goroutine send on applyCh"
        ),
        (#"Does only one task apply entries"#, "Does only one goroutine send on applyCh"),
        (#"task that applies( entries)?"#, "goroutine that sends on applyCh"),
        (#"Pass every command to apply"#, "Send every command on applyCh"),
        (#"waiting for apply\b"#, "waiting for applyCh"), (#"calls of `apply`"#, "reads of `applyCh`"),
        (#"again inside it\."#, "again inside it, under the lock."),
        (#"\b(a|the|that|heartbeat|one|do) task(s?)\b"#, "$1 goroutine$2"),
        (#"saved in one call"#, "saved in one call of the persister"),
        (#"node\.disk\.save"#, "persist()"), (#"node\.disk\.snapshot"#, "the persister's snapshot"),
        (#"Only node\.disk"#, "Only the persister's bytes"),
        (#"(Is (?:votedFor|the new term) saved|Are new entries saved)"#, "$1 with persist()"),
        (#"\b([Dd]oes|and) (`?)init\b"#, "$1 $2readPersist()"),
        (#"\bstart\(\)"#, "Start()"), (#"`start`"#, "`Start()`"), (#"\bcalls start\("#, "calls Start("),
        (#"snapshot\(upTo:state:\)"#, "Snapshot()"), (#"\binspect\(\)"#, "the server's state"),
        (#"static or global variable"#, "package-level variable"),
        (#"maxRaftState is nil"#, "maxraftstate is -1"), (#"\bmaxRaftState\b"#, "maxraftstate"),
    ]
}
