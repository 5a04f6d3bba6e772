@_exported import GradePolicy
@_exported import LabKit
@_exported import LabRPC
@_exported import Simulation
