import Foundation
import Grading

/// `labs merge`: combines what several machines graded.
func merge(_ arguments: inout Arguments) throws {
    guard let out = try arguments.option("--to") else {
        throw CommandError("--to OUT is missing. Run labs help merge.", status: 2)
    }
    let roster = try withCommandErrors { try RosterOptions(&arguments) }
    let folders = try arguments.rest()
    guard !folders.isEmpty else { throw CommandError("a FOLDER to merge is missing. Run labs help merge.", status: 2) }
    for folder in folders where !FileManager.default.fileExists(atPath: "\(folder)/records") {
        throw CommandError("\(folder) holds no records of labs grade --class.", status: 2)
    }
    let records = try ClassRecords(out)
    for folder in folders where absolute(folder) != absolute(out) { try records.merge(folder) }
    try records.writeTable()
    let sheets = records.sheets
    print(ClassTable(sheets).text, terminator: "")
    let parts = Set(sheets.flatMap { $0.lines.map(\.test.part) }).sorted()
    try withCommandErrors { try roster?.gradebook(for: parts).write(sheets, to: out) }
}
