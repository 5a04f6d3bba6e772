@_exported import CommandSupport

/// The bodies of the commands in this module, by name. Only `make install` runs the last, so it is not declared.
package let courseCommands: [String: Command.Body] = [
    "init": Command.succeeding(initialise), "release": Command.succeeding(release),
    "copy-kit": Command.succeeding(copyKit),
]
