import Foundation

/// How the player reaches the page.
struct ServerOptions {
    /// 0 for any free port.
    let port: Int
    private let wantsBrowser: Bool

    init(_ arguments: inout Arguments) throws {
        port = try arguments.number("--port", in: 0...65_535) ?? 0
        wantsBrowser = !arguments.flag("--no-browser")
    }

    /// Prints the page's address, and opens it.
    /// - Parameter sentence: what Ctrl-C does to the moves.
    func announce(_ site: Site, on server: LoopbackServer, adding sentence: String) {
        let address = "http://127.0.0.1:\(server.port)/\(site.token)/"
        var text = "Open \(address)\nCtrl-C stops the server. \(sentence)\n"
        // An editor that sets BROWSER forwards the port itself.
        if FileManager.default.fileExists(atPath: "/.dockerenv"), ProcessInfo.processInfo.environment["BROWSER"] == nil
        {
            text += "This is a container. If the address does not open, start it with docker run --network host.\n"
        }
        print(text, terminator: "")
        fflush(nil)
        if wantsBrowser { openBrowser(at: address) }
    }
}

/// Does nothing without a desktop, where `xdg-open` would start a text browser in this terminal.
private func openBrowser(at address: String) {
    let environment = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
    #if os(macOS)
        let opener: String? = "open"
    #else
        let opener = environment["DISPLAY"] ?? environment["WAYLAND_DISPLAY"] == nil ? nil : "xdg-open"
    #endif
    // Visual Studio Code sets BROWSER in a container, to a program that forwards the port.
    guard let program = environment["BROWSER"] ?? opener else { return }
    _ = try? Subprocess(.name(program), arguments: [address], input: .discarded)
}
