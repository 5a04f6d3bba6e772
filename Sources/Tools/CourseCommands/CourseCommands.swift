@_exported import CommandSupport

/// The bodies of the commands in this module, by name. `copy-kit` is not declared, because only `make install` runs it.
package let courseCommands: [String: Command.Body] = [
    "init": Command.succeeding(initialise), "release": Command.succeeding(release),
    "copy-kit": Command.succeeding(copyKit),
]
