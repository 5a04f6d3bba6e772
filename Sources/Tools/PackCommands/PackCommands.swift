@_exported import CommandSupport

/// The bodies of the commands in this module, by name. It is a tool of its own, so that students need not compile the
/// instructor's.
package let packCommands: [String: Command.Body] = ["pack": pack]
