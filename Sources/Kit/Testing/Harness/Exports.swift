@_exported import HarnessCore
