// This module also holds the Play folder of each lab that is built. A test of saved moves imports only this module.
@_exported import Harness
@_exported import Play
@_exported import PlayProtocol
