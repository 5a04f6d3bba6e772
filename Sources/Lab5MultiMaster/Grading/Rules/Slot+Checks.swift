import Harness
import LabKit

// The invariants use a slot's column as an index, and count up to its number.
extension Slot {
    func checkColumn() throws(LabFailure) {
        if Frontier.columns.contains(column) { return }
        throw ReportedNumber(column, as: "a slot's column", from: "a replica")
            .misuse("a column is its owner's `me`, from 0 to 2")
    }

    func checkNumber() throws(LabFailure) {
        if number <= ReportedNumber.limit { return }
        throw ReportedNumber(number, as: "a slot's number", from: "a replica")
            .misuse("a column's slots are numbered 1, 2, 3 and so on")
    }
}
