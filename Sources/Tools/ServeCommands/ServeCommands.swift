@_exported import CheckCommands

/// The bodies of the commands in this module, by name.
package let serveCommands: [String: Command.Body] = ["serve": serve, "bench-live": benchLive]
