import Bookkeeping
import Foundation

/// `labs merge`: computes grades again from stored results, which may come from several machines.
func merge(_ arguments: inout Arguments) throws {
    try withCommandErrors {
        guard let out = try arguments.option("--to") else {
            throw CommandError("--to OUT is missing. Run labs help merge.", status: 2)
        }
        let name = try arguments.option("--assignment")
        var options: ClassOptions = try ClassOptions(&arguments)
        options.namesAssignment = name != nil
        let folders = try arguments.rest()
        guard !folders.isEmpty else {
            throw CommandError("a FOLDER to merge is missing. Run labs help merge.", status: 2)
        }
        // A shard that stopped before its first record is an error, but only after the merge has said who waits.
        let empty: [String] = folders.filter { !FileManager.default.fileExists(atPath: "\($0)/records") }
        for folder in empty where empty == folders || !FileManager.default.fileExists(atPath: "\(folder)/shards") {
            throw noRecords(in: folder)
        }
        try FolderLock.acquire(out) { note($0) }
        let grades = try GradesFolder(out)
        grades.closeFiles()
        try grades.checkThatAllWereRead()
        for folder in folders where absolute(folder) != absolute(out) { try grades.merge(GradesFolder(folder)) }
        let chosen: [Assignment] = name.map(grades.assignments(called:)) ?? grades.assignments
        if let name, chosen.isEmpty {
            let known = grades.assignments.map(\.key).joined(separator: " or ")
            throw CommandError("there are no grades of \(name): pass --assignment with \(known).", status: 2)
        }
        try grades.adopt(options, for: chosen)
        for line in try ClassGrades(grades, about: chosen, options: options).publish() { print(line) }
        fflush(nil)
        if let folder = empty.first { throw noRecords(in: folder) }
    }
}

private func noRecords(in folder: String) -> CommandError {
    let advice: String = (try? GradesFolder(folder))?.interruptionAdvice.map { " \($0)" } ?? ""
    return CommandError("\(folder) holds no records of labs grade --class.\(advice)", status: 2)
}
