@_exported import GraderProcesses

/// The bodies of the commands in this module, by name.
package let studentCommands: [String: Command.Body] = [
    "replay": replay, "shrink": shrink, "soak": soak, "explore": explore, "compare": compare,
    "watch": watch, "test": test,
]
