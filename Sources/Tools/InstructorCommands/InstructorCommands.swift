@_exported import CommandSupport

/// The bodies of the commands in this module, by name.
package let instructorCommands: [String: Command.Body] = [
    "grade": grade, "merge": Command.succeeding(merge), "report": Command.succeeding(report),
    "jplag": Command.succeeding(jplag), "cheats": Command.succeeding(cheats), "checkoff": checkoff,
]
