// SwiftPM generates two modules that start the tests, and compiles them last. Their flags differ from ours, so they
// would compile and index these imports for themselves while all other cores are idle. This module has their flags and
// waits for nothing, so it does that work early.

import XCTest

#if canImport(Testing)
    import Testing
#endif
