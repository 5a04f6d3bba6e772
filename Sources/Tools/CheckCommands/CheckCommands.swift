@_exported import CommandSupport

/// The bodies of the commands in this module, by name.
package let checkCommands: [String: Command.Body] = ["check": check]
