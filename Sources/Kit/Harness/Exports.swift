// What scenarios are made of. Graders see members of no module that they don't import (Package.swift, "strictly").
@_exported import GradePolicy
@_exported import LabKit
@_exported import LabRPC
@_exported import SimulatedWorld
@_exported import Simulation
