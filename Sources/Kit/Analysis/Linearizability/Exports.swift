// The checker itself. It is a module of its own because the fast build optimises it, unlike the readers.
@_exported import LinearizabilityCore
