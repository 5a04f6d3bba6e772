import Glibc

/// The files in a server's data directory.
package enum DataFiles {
    package static let journal: String = "journal"
    package static let owner: String = "owner"
    /// The name under which a journal is written before it is complete.
    package static let unfinishedJournal: String = "journal.new"

    /// Whether a server has started in this directory.
    package static func haveState(in directory: String) -> Bool {
        [journal, owner].contains { access("\(directory)/\($0)", F_OK) == 0 }
    }

    /// Whether the directory is missing, or has none of the files.
    package static func areMissing(in directory: String) -> Bool {
        [journal, owner, unfinishedJournal].allSatisfy { access("\(directory)/\($0)", F_OK) != 0 && errno == ENOENT }
    }
}
