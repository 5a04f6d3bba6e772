// The checker is a separate module, because it needs none of the modules that the file readers import.
@_exported import LinearizabilityCore
