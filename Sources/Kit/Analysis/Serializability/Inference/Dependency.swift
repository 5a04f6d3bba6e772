/// Why one transaction must come before another. The numbers are those of appends and reads in `Observations`.
enum Dependency: Hashable {
    /// The first append precedes the second in their list.
    case writeWrite(Int, Int)
    /// The read (second) observed the append (first).
    case writeRead(Int, Int)
    /// The read (first) did not observe the append (second). Nil represents all unread appends to the key.
    case readWrite(Int, Int?)
    /// The transaction at this index ended before the other began.
    case realTime(Int)
    /// Nobody read either append, and this case of a proof supposes that the first precedes the second.
    case supposed(Int, Int)

    var isReadWrite: Bool { if case .readWrite = self { true } else { false } }
    var isWriteRead: Bool { if case .writeRead = self { true } else { false } }
    var isRealTime: Bool { if case .realTime = self { true } else { false } }
    var isSupposed: Bool { if case .supposed = self { true } else { false } }
}

extension Observations {
    /// The transaction that must come first.
    func source(of dependency: Dependency) -> Int {
        switch dependency {
        case .writeWrite(let append, _), .writeRead(let append, _), .supposed(let append, _):
            appends[append].transaction
        case .readWrite(let read, _): reads[read].transaction
        case .realTime(let transaction): transaction
        }
    }

    /// Simplifies a cycle for display: every edge names its append, consecutive edges on the same list are merged, and
    /// the earliest transaction comes first.
    func tidied(_ cycle: [Dependency]) -> [Dependency] {
        var steps = cycle.indices.map { index -> Dependency in
            guard case .readWrite(let read, nil) = cycle[index] else { return cycle[index] }
            let writer = source(of: cycle[(index + 1) % cycle.count])
            return .readWrite(read, keys[reads[read].key].unread.first { appends[$0].transaction == writer })
        }
        // Start at a read-write or real-time edge. Those are never merged with the preceding edge, so the rotation does
        // not split a mergeable sequence.
        steps = steps.rotated(to: steps.firstIndex { $0.isReadWrite || $0.isRealTime } ?? 0)
        var short: [Dependency] = []
        for (index, step) in steps.enumerated() {
            let following = steps[(index + 1) % steps.count]
            // Never make two read-write edges adjacent by merging, because snapshot isolation allows such a cycle.
            if let last = short.last, !(last.isReadWrite && following.isReadWrite),
                source(of: last) != source(of: following), let both = joined(last, step)
            {
                short[short.count - 1] = both
            } else {
                short.append(step)
            }
        }
        return short.rotated(to: short.indices.min { source(of: short[$0]) < source(of: short[$1]) } ?? 0)
    }

    private func joined(_ first: Dependency, _ second: Dependency) -> Dependency? {
        switch (first, second) {
        case (.writeWrite(let early, _), .writeWrite(_, let late))
        where appends[early].key == appends[late].key && appends[early].position < appends[late].position:
            .writeWrite(early, late)
        case (.writeWrite(let append, _), .writeRead(_, let read))
        where appends[append].key == reads[read].key && appends[append].position < reads[read].list.count:
            .writeRead(append, read)
        case (.readWrite(let read, _), .writeWrite(_, let append))
        where appends[append].key == reads[read].key && appends[append].position >= reads[read].list.count:
            .readWrite(read, append)
        default: nil
        }
    }
}

extension [Dependency] {
    fileprivate func rotated(to index: Int) -> [Dependency] { Array(self[index...] + self[..<index]) }
}
