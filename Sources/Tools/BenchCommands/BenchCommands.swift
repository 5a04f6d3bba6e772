@_exported import GraderProcesses

/// The bodies of the commands in this module, by name.
package let benchCommands: [String: Command.Body] = ["bench": Command.succeeding(bench)]
