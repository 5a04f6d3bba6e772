// What a world is made of.
@_exported import GradePolicy
@_exported import LabKit
@_exported import LabRPC
@_exported import Simulation
