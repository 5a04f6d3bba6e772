@_exported import CommandSupport
