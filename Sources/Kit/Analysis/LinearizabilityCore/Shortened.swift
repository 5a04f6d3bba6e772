/// Replaces the middle of a long string with an ellipsis.
package func shortened(_ text: String, to limit: Int = 72) -> String {
    guard text.utf8.count > limit, text.count > limit else { return text }
    return text.prefix(limit * 3 / 5) + "…" + text.suffix(limit * 2 / 5 - 1)
}
