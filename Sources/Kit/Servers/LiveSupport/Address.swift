import Glibc

/// A numeric IPv4 or IPv6 address with a TCP port.
package struct Address: Codable, Hashable, Sendable, CustomStringConvertible {
    package let host: String
    package let port: UInt16

    package static func loopback(port: UInt16) -> Address { Address(host: "127.0.0.1", port: port) }

    private init(host: String, port: UInt16) {
        self.host = host
        self.port = port
    }

    /// Resolves `host:port` or `[host]:port`.
    package init(resolving text: String) throws {
        guard let colon = text.lastIndex(of: ":"), colon != text.startIndex,
            let port = UInt16(text[text.index(after: colon)...]), port != 0
        else { throw LiveError("'\(text)' is not an address: write HOST:PORT, with a port from 1 to 65535.") }
        let name = String(text[..<colon].filter { $0 != "[" && $0 != "]" })
        self = try Self.lookUp(name, port, flags: 0) { Address($0, length: $1) }
    }

    init(_ address: UnsafePointer<sockaddr>, length: socklen_t) {
        var host = [CChar](repeating: 0, count: 128)
        var port = [CChar](repeating: 0, count: 8)
        getnameinfo(address, length, &host, 128, &port, 8, NI_NUMERICHOST | NI_NUMERICSERV)
        func text(_ characters: [CChar]) -> String {
            String(decoding: characters.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
        }
        self.init(host: text(host), port: UInt16(text(port)) ?? 0)
    }

    package var description: String { host.contains(":") ? "[\(host)]:\(port)" : "\(host):\(port)" }
    package var isLoopback: Bool { host.hasPrefix("127.") || host == "::1" }
    /// Whether this is the wildcard address, which cannot be connected to.
    package var isWildcard: Bool { host == "0.0.0.0" || host == "::" }

    func withSocketAddress<Result>(_ body: (UnsafePointer<sockaddr>, socklen_t) throws -> Result) throws -> Result {
        try Self.lookUp(host, port, flags: AI_NUMERICHOST, body)
    }

    private static func lookUp<Result>(
        _ host: String, _ port: UInt16, flags: Int32, _ body: (UnsafePointer<sockaddr>, socklen_t) throws -> Result
    ) throws -> Result {
        var hints = addrinfo()
        hints.ai_flags = flags
        hints.ai_socktype = Int32(SOCK_STREAM.rawValue)
        var list: UnsafeMutablePointer<addrinfo>?
        let status = getaddrinfo(host, "\(port)", &hints, &list)
        guard status == 0, let list else {
            let reason = String(cString: gai_strerror(status))
            throw LiveError("cannot look up '\(host)': \(reason). Check the name, or use an IP address.")
        }
        defer { freeaddrinfo(list) }
        return try body(list.pointee.ai_addr, list.pointee.ai_addrlen)
    }
}
