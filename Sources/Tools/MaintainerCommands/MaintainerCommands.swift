@_exported import StudentCommands
@_exported import Weaving

/// The bodies of the commands in this module, by name.
package let maintainerCommands: [String: Command.Body] = [
    "zoo": Command.succeeding(zoo), "mutants": Command.succeeding(mutants),
    "determinism": Command.succeeding(determinism), "instructions": Command.succeeding(instructions),
    "requirements": Command.succeeding(requirements), "bench-explore": Command.succeeding(benchExplore),
    "vet": vet,
]
