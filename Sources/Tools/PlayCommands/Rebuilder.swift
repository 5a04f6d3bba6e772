import Foundation
import Synchronization

/// Rebuilds the solution on another thread whenever one of its files is saved, so that the page stays responsive.
final class Rebuilder: @unchecked Sendable {
    // @unchecked: the other thread uses only `outcome` and the engine, which the game leaves alone during a build.

    private let engine: PlayEngine
    private let files: WatchedFiles
    private let outcome: Mutex<Result<Void, any Error>?> = Mutex(nil)
    private var builtVersion: [String: Date]
    private var nextCheck: ContinuousClock.Instant = .now

    init(_ engine: PlayEngine) throws {
        self.engine = engine
        files = try WatchedFiles()
        builtVersion = files.version
    }

    /// Starts a build if one is needed, and passes its outcome to the game when it has ended.
    func poll(for game: Game) {
        if let outcome = outcome.withLock({ $0.take() }) { game.endBuild(outcome) }
        guard !game.isBuilding, .now >= nextCheck else { return }
        nextCheck = .now + .milliseconds(300)
        let version = files.version
        guard version != builtVersion else { return }
        builtVersion = version
        game.beginBuild()
        Thread.detachNewThread {
            let result = Result { try self.engine.build(ProgressNote()) }
            self.outcome.withLock { $0 = result }
        }
    }
}
