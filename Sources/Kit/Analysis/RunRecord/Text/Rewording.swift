extension String {
    /// The text of a test's action, as it is displayed.
    ///
    /// The stored text cannot change, because digests and saved records contain it.
    package var reworded: String { rewordings.reduce(self) { $0.replacing($1.stored, with: $1.displayed) } }
}

/// `Page/record.js` has the same table.
let rewordings: [(stored: String, displayed: String)] = [
    ("stands still for", "is paused for"),
    ("has a clock from now on that runs at", "now has a clock that runs at"),
    ("take as long as all others", "have the normal latency"),
    ("is to stand for election", "will start an election"),
    ("is to stand in vain", "will start an election and lose it"),
    ("takes itself for the leader", "still acts as the leader"),
    (", reaches ", ", sends to "),
    (", hears ", ", receives from "),
    ("nobody cannot", "every server can"),
]
