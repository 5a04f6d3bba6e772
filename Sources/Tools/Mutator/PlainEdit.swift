/// A mutation as one replacement of bytes, which needs no weaving.
struct PlainEdit: Encodable {
    let function: String
    let kind: String
    let start: Int
    let end: Int
    let text: String

    static func all(in source: Source) -> [PlainEdit] {
        RegionFinder.regions(of: source).flatMap { region in
            MutationFinder.mutations(of: region).map { mutation in
                let start: Int = mutation.edits.map(\.range.lowerBound).min() ?? 0
                let end: Int = mutation.edits.map(\.range.upperBound).max() ?? 0
                return PlainEdit(
                    function: region.name, kind: mutation.kind, start: start, end: end,
                    text: source.text(start..<end, with: mutation.edits))
            }
        }
    }
}
