import Foundation
import LabKit

/// The collections of records in a saved state of unknown type. A *column* has the values of one integer field in all
/// records of a collection, such as the terms of a log's entries.
struct SavedColumns: Decodable {
    private struct Key: CodingKey {
        let stringValue: String
        var intValue: Int? { Int(stringValue) }

        init(stringValue: String) { self.stringValue = stringValue }
        init(intValue: Int) { stringValue = String(intValue) }
    }

    /// All integers by their path of field names, in which nil stands for any element of a collection.
    private var integers: [[String?]: [Int]] = [:]

    /// - Returns: the columns in no particular order; none unless the bytes are in the kit's encoding or in JSON.
    @_optimize(none)
    static func read(_ bytes: [UInt8]) -> [[Int]] {
        let state: SavedColumns? =
            (try? JSONDecoder().decode(Self.self, from: Data(bytes)))
            ?? (try? WireDecoder().decode(Self.self, from: bytes))
        return (state?.integers ?? [:]).filter { $0.key.dropLast().contains(nil) }.map(\.value)
    }

    @_optimize(none)
    init(from decoder: any Decoder) throws {
        if let integer = try? decoder.singleValueContainer().decode(Int.self) {
            integers = [[]: [integer]]
        } else if let fields = try? decoder.container(keyedBy: Key.self) {
            for key in fields.allKeys {
                add(try fields.decode(Self.self, forKey: key), under: key.intValue == nil ? key.stringValue : nil)
            }
        } else if (try? decoder.singleValueContainer().decode([UInt8].self)) == nil {
            // Commands are skipped, because they can be long and are the client's data.
            for element in (try? [Self](from: decoder)) ?? [] { add(element, under: nil) }
        }
    }

    @_optimize(none)
    private mutating func add(_ part: SavedColumns, under name: String?) {
        for (path, values) in part.integers { integers[[name] + path, default: []] += values }
    }
}
