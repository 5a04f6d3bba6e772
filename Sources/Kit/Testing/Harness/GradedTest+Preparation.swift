import CPlatform
import KitSupport

extension GradedTest {
    /// Sets up the process before its first test. Later calls do nothing.
    static func prepare() { preparation }

    private static let preparation: Void = {
        let environment = LabEnvironment.current
        if quorum_is_portable(), CrashNote.inherited == nil { TestProcess.noteOnce(remarkOnStaticVariables) }
        LabEnvironment.demand {
            try checkStaticVariables()
            try ResultsFile.prepare(environment.results)
            try RecordFiles.prepare(environment.traces, as: "LAB_TRACE")
            try RecordFiles.prepare(environment.pictures, as: "LAB_PICTURES")
        }
        // A portable build cannot tell who has started it.
        let isForwarded: Bool = ParentProcess.isSwiftTest || quorum_is_portable() && !Terminal.isOutput
        if isForwarded, !StatusLine.isRunning { quorum_pace_output() }
        ScoreObserver.install()
        FatalEnding.install()
    }()

    private static let remarkOnStaticVariables: String = """
        on this platform the servers share their static variables. If your code changes one, a seed may not replay, \
        and the score may differ from that on Linux. Keep all state in the server's own properties.
        """

    /// Refuses to run tests if servers would share static variables, which lets them bypass the network and the disk.
    private static func checkStaticVariables() throws {
        guard !Simulator.separatesStaticVariables else { return }
        throw Problem(
            """
            the test program has no readable symbol table, so the servers would share their static variables. \
            Build it again without stripping it.
            """)
    }
}
