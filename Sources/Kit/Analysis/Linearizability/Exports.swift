// The checker itself. It is a module of its own because it is optimised, and readers and explanations need not be.
@_exported import LinearizabilityCore
