// The optimiser takes a second or two to specialise `sorted` for each file that calls it. It does not specialise these
// functions, so optimised modules use them for short or rare sorts.

extension Sequence {
    @_optimize(none)
    package func sortedUnspecialised(by precedes: (Element, Element) -> Bool) -> [Element] { sorted(by: precedes) }

    @_optimize(none)
    package func sortedUnspecialised() -> [Element] where Element: Comparable { sorted() }
}
