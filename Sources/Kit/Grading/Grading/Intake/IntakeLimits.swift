/// How large a submission may be.
package struct IntakeLimits: Sendable {
    // These four apply to the labs' source files only.
    var bytesOfFile: Int = 256 << 10
    var bytes: Int = 2 << 20
    var files: Int = 400
    var depth: Int = 8

    // These limits bound the search for the labs' Swift files. They allow for a whole checkout with its build folder.
    var entries: Int = 100_000
    var bytesOfNames: Int = 16 << 20
    var bytesOfTar: Int = 2 << 30
    var archives: Int = 10
    var bytesOfInnerArchive: Int = 100 << 20
    var seconds: Int = 60

    package init() {}

    /// The limits for the modules in `vendor`, which can be much larger than a student's own code.
    var ofVendor: IntakeLimits {
        var limits: IntakeLimits = self
        (limits.bytesOfFile, limits.bytes, limits.files) = (8 * bytesOfFile, 12 * bytes, 10 * files)
        return limits
    }
}
