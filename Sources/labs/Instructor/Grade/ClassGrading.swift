import Foundation
import Grading

/// `labs grade --class DIR --to OUT`: grades a class, one submission after the other, and goes on where it stopped.
struct ClassGrading {
    let grading: SubmissionGrading
    let entries: [ClassList.Entry]
    let out: String

    /// Grades all that isn't graded yet. A submission that can't be graded has no points, and stops nobody.
    /// - Returns: whether all have all points.
    func grade() throws -> Bool {
        let records = try ClassRecords(out)
        let start = ContinuousClock.now
        var graded = 0
        var haveAllPassed = true
        for (number, entry) in entries.enumerated() {
            let handIn = try HandIn(
                entry, unpackedTo: "\(absolute(grading.options.home))/unpacked", labs: grading.labs.map(\.name),
                reading: grading.folders)
            let fingerprint = try fingerprint(of: handIn)
            let known = records.sheet(of: entry.name, fingerprint: fingerprint)
            let sheet = try known ?? grading.grade(try handIn.submission.get(), as: entry.name, to: nil)
            try Interruption.check()
            try records.report(sheet, of: entry.name, as: grading.options.format)
            if sheet.points < sheet.maximum { haveAllPassed = false }
            guard known == nil else { continue }
            try records.keep(sheet, of: entry.name, fingerprint: fingerprint)
            try records.writeTable()
            graded += 1
            let left =
                (ContinuousClock.now - start) / .seconds(60) / Double(graded) * Double(entries.count - number - 1)
            note(
                "\(number + 1) of \(entries.count): \(sheet.name) has \(sheet.points) of \(sheet.maximum) points, "
                    + "\(Int(left.rounded(.up))) min left")
        }
        try records.writeTable()
        print(ClassTable(records.sheets).text, terminator: "")
        note("\(graded) graded, \(entries.count - graded) taken over; see \(out)/scores.csv, and reports there")
        return haveAllPassed
    }

    /// What a score depends on: the submission, the exam and the seeds.
    private func fingerprint(of handIn: HandIn) throws -> String {
        var fingerprint = Fingerprint()
        for piece in try [grading.fingerprint] + handIn.contents { fingerprint.add(piece) }
        return fingerprint.description
    }
}

/// `labs merge`: puts together what several machines graded.
func merge(_ arguments: inout Arguments) throws {
    guard let out = try arguments.option("--to") else {
        throw CommandError("--to OUT is missing; labs --help says how.", status: 2)
    }
    let folders = try arguments.rest()
    guard !folders.isEmpty else { throw CommandError("a FOLDER to merge is missing; labs --help says how.", status: 2) }
    let records = try ClassRecords(out)
    for folder in folders {
        do { try records.merge(folder) } catch {
            throw CommandError("\(folder) holds no records of labs grade --class.", status: 2)
        }
    }
    try records.writeTable()
    print(ClassTable(records.sheets).text, terminator: "")
}
