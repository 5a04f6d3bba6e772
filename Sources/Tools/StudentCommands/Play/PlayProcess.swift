import Foundation
import PlayProtocol

/// The graders as a process that answers requests of `labs play`. It starts when it is needed.
final class PlayProcess {
    /// The process has ended instead of answering.
    struct Death: Error {
        /// The exit status of a process that its watchdog has ended.
        static let statusOfBlocked: Int32 = 70

        /// The index of the move that it was making; nil if it had begun none.
        let move: Int?
        let status: Int32
        /// The end of what it printed.
        let output: String
    }

    private let bundle: String
    /// The test that hosts the engine, which runs instead of the test's body.
    private let test: String
    private let variables: [String: String]
    private var running: (process: Subprocess, folder: TemporaryFolder)?
    /// The last game that killed the process. It is cached, because an endless loop takes seconds to detect again.
    private var fatal: (game: MovesFile, death: Death)?

    init(bundle: String, test: String, variables: [String: String] = [:]) {
        self.bundle = bundle
        self.test = test
        self.variables = variables
        // Writing to a process that has just died must not end this one.
        signal(SIGPIPE, SIG_IGN)
    }

    deinit { end() }

    func send(_ request: PlayRequest) throws -> PlayReply {
        if let (game, death) = fatal, game.start == request.game.start, request.game.moves.starts(with: game.moves) {
            throw death
        }
        let (process, folder) = try running ?? start()
        running = (process, folder)
        let log: URL = folder.url(of: "log")
        // Only the output of this request can explain a crash.
        truncate(log.path, 0)
        try? process.input.write(contentsOf: JSONEncoder().encode(request) + Data("\n".utf8))
        var move: Int? = nil
        while let line = process.output.next() {
            if line.starts(with: PlayReply.marker.utf8) {
                return try JSONDecoder().decode(PlayReply.self, from: line.dropFirst(PlayReply.marker.count))
            } else if line.starts(with: PlayReply.progressMarker.utf8) {
                move = Int(String(decoding: line.dropFirst(PlayReply.progressMarker.count), as: UTF8.self))
            }
        }
        let status: Int32 = process.wait()
        defer { end() }
        let output = String(decoding: ((try? Data(contentsOf: log)) ?? Data()).suffix(8000), as: UTF8.self)
        let death = Death(move: move, status: status, output: output)
        if let move, death.status == Death.statusOfBlocked {
            fatal = (MovesFile(start: request.game.start, moves: Array(request.game.moves.prefix(move + 1))), death)
        }
        throw death
    }

    private func start() throws -> (process: Subprocess, folder: TemporaryFolder) {
        let unused = ["LAB_REPLAY", "LAB_RESULTS", "LAB_TRACE", "LAB_PICTURES", "LAB_EVENTS"]
        var environment: [String: String] = ["LAB_PLAYING": "1", "LAB_JOBS": "1", "LAB_SEEDS": "1"]
        environment.merge(variables) { $1 }
        #if os(macOS)
            let platform = try Shell.run(["xcrun", "--sdk", "macosx", "--show-sdk-platform-path"]).output
            let developer = platform.trimmingCharacters(in: .whitespacesAndNewlines) + "/Developer"
            // The puzzles' engine links XCTest, and SwiftPM gives only test bundles a path to it.
            environment["DYLD_FRAMEWORK_PATH"] =
                "\(developer)/Library/Frameworks:\(developer)/Library/PrivateFrameworks"
            environment["DYLD_LIBRARY_PATH"] = "\(developer)/usr/lib"
        #endif
        let folder: TemporaryFolder = try TemporaryFolder()
        let process: Subprocess = try Subprocess(
            .graders(bundle), arguments: [test], environment: environment, inheriting: { !unused.contains($0) },
            input: .pipe, output: .pipe, error: .file(folder.createFile("log", flags: O_APPEND)))
        return (process, folder)
    }

    func end() {
        running?.process.kill()
        running?.folder.remove()
        running = nil
    }
}
