import Foundation
import LiveSupport

/// `labs serve`: runs a solution as a real replicated database.
/// - Returns: the status to exit with.
func serve(_ arguments: inout Arguments) throws -> Int32 {
    let options = try explainingLiveErrors(status: 2) { try ServeOptions(&arguments) }
    Interruption.watch()
    return try explainingLiveErrors(status: 1) {
        let program = try ServerProgram.prepare(options.lab)
        switch options.mode {
        case .member: try becomeServer(program, options.settings)
        case .local(let servers, let port, let restart):
            let cluster = try LocalCluster(
                program: program, settings: options.settings, servers: servers, port: port, isQuiet: false)
            return try Supervisor(of: cluster, restart: restart).run()
        case .check(let servers, let duration):
            let folder = ".labs/check/\(ServerProgram.label(of: options.lab))"
            return try LiveCheck(duration: duration, folder: folder).run(program, options.settings, servers: servers)
        }
    }
}

/// Turns the errors of the kit's live modules into those of the command line.
func explainingLiveErrors<Result>(status: Int32, _ body: () throws -> Result) throws -> Result {
    do { return try body() } catch let error where error is LiveError || error is Problem {
        throw CommandError("\(error)", status: status)
    }
}

/// Prints at once, even into a file, so that the lines stay in order with those of the servers.
func report(_ text: String) {
    print(text)
    fflush(nil)
}

/// Replaces this process with one member of a cluster.
private func becomeServer(_ program: String, _ settings: ServerSettings) throws -> Never {
    let address = settings.addresses[settings.id]
    report("Starting S\(settings.id) of \(settings.addresses.count) on \(address), pid \(getpid())")
    let hasState: Bool = DataFiles.haveState(in: settings.dataDirectory)
    report("Data: \(settings.dataDirectory) (\(hasState ? "resumed" : "empty"))")
    if !address.isLoopback {
        note(
            "warning: traffic is not encrypted. Anyone on the network path can read or alter it, and see the password.")
    }
    if settings.secret.isEmpty, settings.addresses.count > 1 {
        note("warning: without --secret-file, any process on this machine can pose as a member.")
    }
    report("Try:  redis-cli -h \(address.host) -p \(address.port)\(settings.password == nil ? "" : " --askpass") PING")
    setenv(ServerSettings.variable, try settings.encoded(), 1)
    execv(program, [strdup(program), nil])
    throw LiveError.system("start \(program)")
}
