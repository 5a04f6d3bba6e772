import LabKit

/// The files of a run that allows them. `SimulatedFiles` implements it, so that the labs need not compile it.
package protocol FileSimulation: AnyObject {
    func fileSystem(of platform: SimulatedPlatform) -> any NodeFileSystem
    /// A server has crashed. During a search, or if the nemesis caused it, its machine may lose power too.
    func serverDidStop(on platform: SimulatedPlatform, byChance: Bool)
    /// Takes unsynced data from a machine whose server is down.
    func cutPower(of machine: Int)
    /// A sentence for each time that a machine has lost data, oldest first.
    func losses(of machine: Int) -> [String]
    /// Whether a sync has failed since the machine's server started.
    func hasFailedSync(on machine: Int) -> Bool
    /// Whether the test has said how often syncs fail, and so is prepared for a server that stops.
    var isSyncFailureChosen: Bool { get }
    func diskWasReplaced(on machine: Int)
    /// An adversary that may crash servers is about to make its moves.
    func searchWillBegin()
    func crashPointWillStrike(_ point: CrashPoint)
    func faultsDidEnd()
}
