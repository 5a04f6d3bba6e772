// This lab's tests also use these modules.
@_exported import Harness
@_exported import KeyValueClients
