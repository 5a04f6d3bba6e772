/// The environment variables through which the launcher informs a tool.
package enum LaunchVariable: String {
    /// The kit's top folder, as an absolute path.
    case kit = "QUORUM_KIT"
    /// `1` if that folder is the user's cached copy of the installed kit, which may be deleted at any time.
    case kitIsCached = "QUORUM_KIT_IS_CACHED"
    /// The launcher's scratch path, if it was built in this kit. The graders are built there too, to reuse what
    /// `swift test` has compiled.
    case scratch = "QUORUM_SCRATCH"
    /// `release` if the launcher was built in that configuration.
    case configuration = "QUORUM_CONFIGURATION"
    /// A `labs-all` that the launcher runs instead of building a tool. The project's tests set it.
    case tools = "QUORUM_TOOLS"
    /// The tests of programs, if they are built already, as in an installation.
    case programTests = "QUORUM_PROGRAM_TESTS"
    /// A scratch path in which `labs zoo` builds instead of its own. The project's tests set it.
    case zooScratch = "QUORUM_ZOO_SCRATCH"
}
