@_exported import CommandCore
