import CPages
import Foundation

/// The timeline of a recorded run: a self-contained web page that holds the record and the scripts that draw it.
package struct RunPage: Sendable {
    /// The size limit of a page, in bytes. Browsers are slow to open larger ones.
    package static let longest = 10_000_000

    /// The page, in UTF-8.
    package let html: [UInt8]

    /// - Parameters:
    ///   - record: the lines of a record, as they are written.
    ///   - limit: how many bytes the record may take. A longer one loses its earlier messages, and the page says so.
    package init(of record: [UInt8], limit: Int = longest - 100_000) {
        var html = Array(
            """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>A run</title>
            <style>

            """.utf8)
        html += text(quorum_run_page_style()) + Array("</style>\n</head>\n<body>\n".utf8)
        html += text(quorum_run_page_body())
        // The record escapes every '<', so it cannot close the script element.
        html += Array("<script type=\"application/jsonl\" id=\"record\">\n".utf8)
        html += ShortenedRecord.lines(of: record, limit: limit)
        html += Array("</script>\n<script type=\"module\">\n".utf8)
        html += text(quorum_run_page_script())
        self.html = html + Array("</script>\n</body>\n</html>\n".utf8)
    }
}

private func text(_ text: quorum_text) -> UnsafeBufferPointer<UInt8> {
    UnsafeBufferPointer(start: text.bytes, count: text.count)
}
