@_exported import KitSupport
