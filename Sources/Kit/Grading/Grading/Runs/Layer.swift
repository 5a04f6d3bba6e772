/// A protection that the sandbox provides, if the machine supports it.
package enum Layer: String, Codable, CaseIterable, Sendable {
    case processes, network, files, user, limits

    /// The risk of running without this layer.
    package var risk: String {
        switch self {
        case .processes: "a run in Swift can see other processes, and leave its own behind"
        case .network: "a run in Swift can use the network"
        case .files: "a run in Swift can read the files that its user can read"
        case .user: "a run has the user ID of the grading user"
        case .limits: "a run's processor time, memory, processes and files are not limited"
        }
    }
}
