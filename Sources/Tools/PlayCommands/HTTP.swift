import Foundation

/// An HTTP/1.1 request. Each connection carries one.
struct Request {
    /// The header limit is generous, because browsers also send the cookies of every other program on localhost.
    static let headLimit: Int = 65_536
    static let bodyLimit: Int = 65_536

    let method: String
    let path: String
    /// By lower-case name.
    let headers: [String: String]
    let body: Data

    /// - Returns: nil if more bytes are needed.
    /// - Throws: the refusal, if the request is malformed or too large.
    init?(parsing bytes: Data) throws(Response) {
        guard let gap = bytes.prefix(Self.headLimit).range(of: Data("\r\n\r\n".utf8)) else {
            if bytes.count >= Self.headLimit { throw Response(431, "The request's header is too large.") }
            return nil
        }
        let lines = String(decoding: bytes[..<gap.lowerBound], as: UTF8.self).components(separatedBy: "\r\n")
        let words = lines[0].components(separatedBy: " ")
        let malformed = Response(400, "The request is malformed.")
        guard words.count == 3, words[2].hasPrefix("HTTP/1.") else { throw malformed }
        var headers: [String: String] = [:]
        for line in lines.dropFirst() {
            guard let colon = line.firstIndex(of: ":") else { throw malformed }
            let value = line[colon...].dropFirst().trimmingCharacters(in: .whitespaces)
            // Join repeated fields with commas, so that a duplicate Host, Origin or Content-Length fails validation.
            headers.merge([line[..<colon].lowercased(): value]) { "\($0), \($1)" }
        }
        guard headers["transfer-encoding"] == nil else { throw Response(411, "Send the body with a Content-Length.") }
        guard let length = UInt(headers["content-length"] ?? "0") else { throw malformed }
        guard length <= Self.bodyLimit else { throw Response(413, "The request is too large.") }
        guard bytes.count - gap.upperBound >= length else { return nil }
        method = words[0]
        path = String(words[1].prefix { $0 != "?" })
        self.headers = headers
        body = bytes[gap.upperBound...].prefix(Int(length))
    }

    /// Refuses a request that another site has caused. The port is not compared, because a forwarded one can differ.
    /// - Returns: the rest of the path after the token.
    func authorizedPath(token: String) throws(Response) -> String {
        // Any other host name indicates a DNS rebinding attack.
        guard let host = headers["host"], host.wholeMatch(of: /(127\.0\.0\.1|localhost|\[::1\])(:[0-9]+)?/) != nil
        else { throw Response(403, "Open the page as 127.0.0.1 or localhost.") }
        // Browsers send Origin with every POST, and omit it when the user opens a page. The proxy of GitHub
        // Codespaces sends it with https.
        let origins = ["http://\(host)", "https://\(host)"]
        guard headers["origin"].map(origins.contains) ?? ["GET", "HEAD"].contains(method) else {
            throw Response(403, "The request does not come from the page of labs play.")
        }
        let prefix = Array("/\(token)/".utf8)
        // Every byte is compared, so that the time taken reveals nothing about the token.
        guard path.utf8.count >= prefix.count, zip(path.utf8, prefix).reduce(0, { $0 | ($1.0 ^ $1.1) }) == 0 else {
            throw Response(403, "Open the whole address that labs play printed. It changes with each start.")
        }
        return String(decoding: path.utf8.dropFirst(prefix.count), as: UTF8.self)
    }
}

/// An HTTP response. A refusal is thrown.
struct Response: Error {
    var status: Int = 200
    var type: String = "application/json"
    /// The Content-Security-Policy header.
    var policy: String = "default-src 'none'"
    let body: Data

    /// - Parameter method: the request's method, if it is known.
    func bytes(answering method: String?) -> Data {
        let head = [
            "HTTP/1.1 \(status) \(status == 200 ? "OK" : "Refused")", "Content-Type: \(type); charset=utf-8",
            "Content-Length: \(body.count)", "Content-Security-Policy: \(policy); frame-ancestors 'none'",
            "Cache-Control: no-store", "Cross-Origin-Resource-Policy: same-origin", "Referrer-Policy: same-origin",
            "X-Content-Type-Options: nosniff", "Connection: close",
        ]
        return Data((head.joined(separator: "\r\n") + "\r\n\r\n").utf8) + (method == "HEAD" ? Data() : body)
    }
}

extension Response {
    init(_ status: Int, _ sentence: String) {
        self.init(status: status, type: "text/plain", body: Data(sentence.utf8))
    }
}
