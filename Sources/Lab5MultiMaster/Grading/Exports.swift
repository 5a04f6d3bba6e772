// This lab's tests also use this module.
@_exported import Harness
