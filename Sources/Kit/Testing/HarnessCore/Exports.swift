// Graders see only the members of modules that they import (see `strictly` in Package.swift), so export all that a
// scenario needs.
@_exported import GradePolicy
@_exported import LabKit
@_exported import LabRPC
@_exported import SimulatedWorld
@_exported import Simulation
