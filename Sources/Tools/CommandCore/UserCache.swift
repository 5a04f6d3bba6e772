import Foundation

/// The folder in which the user's programs keep what they can make again.
package var userCache: String {
    let environment: [String: String] = ProcessInfo.processInfo.environment
    if let chosen = environment["XDG_CACHE_HOME"], chosen.hasPrefix("/") { return chosen }
    // Root runs submissions as an unprivileged user, who cannot enter root's home.
    return geteuid() == 0 ? "/var/cache" : "\(environment["HOME"] ?? NSHomeDirectory())/.cache"
}
