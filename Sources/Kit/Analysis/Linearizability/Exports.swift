// The checker is a separate module, so that the fast build can optimise it without optimising the file readers.
@_exported import LinearizabilityCore
