/// Escapes text for the elements and double-quoted attributes of HTML and XML.
package func escapedHTML(_ text: String) -> String {
    var html: String = ""
    // Iterate over Unicode scalars, because a combining mark would hide a `<` from a comparison of characters.
    for scalar in text.unicodeScalars {
        switch scalar {
        case "&": html += "&amp;"
        case "<": html += "&lt;"
        case ">": html += "&gt;"
        case "\"": html += "&quot;"
        default: html.unicodeScalars.append(scalar)
        }
    }
    return html
}
