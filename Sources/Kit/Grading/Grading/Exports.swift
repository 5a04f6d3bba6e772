@_exported import KitSupport
@_exported import Spawning
