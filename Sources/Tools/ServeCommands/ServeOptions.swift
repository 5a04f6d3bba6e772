import Foundation
import LiveSupport

/// How `labs serve` was called.
struct ServeOptions {
    enum Mode {
        /// - Parameter restart: when a killed server is started again; nil for never.
        case local(servers: Int, port: Int, restart: Duration?)
        /// The one server that `settings` describes.
        case member
        case check(servers: Int, duration: Duration)
    }

    private static let mostServers: Int = 15
    /// Maps each mode-specific option to a description of how to select its mode.
    private static let modeOptions: [String: String] = [
        "--minutes": "--check", "--cluster": "--id and --peers", "--secret-file": "--id and --peers",
        "--password-file": "--id and --peers", "--first-start": "--id and --peers",
    ]

    let lab: ServedLab
    let mode: Mode
    private(set) var settings: ServerSettings

    init(_ arguments: inout Arguments) throws {
        lab = try ServedLab(named: arguments.next())
        settings = ServerSettings(lab: lab.name, options: try lab.takeOptions(from: &arguments))
        settings.delay = try arguments.duration("--delay", in: .zero ... .seconds(1)) ?? settings.delay
        settings.timeout =
            try arguments.duration("--timeout", in: .milliseconds(1) ... .seconds(3600)) ?? settings.timeout
        settings.answersAppendWithLength = arguments.flag("--append-length")
        settings.isVerbose = arguments.flag("--verbose")
        let home = ".labs/serve/\(ServerProgram.label(of: lab))"
        if arguments.flag("--check") {
            mode = .check(servers: try Self.servers(&arguments), duration: try Self.minutes(&arguments))
        } else if arguments.words.contains("--peers") || arguments.words.contains("--id") {
            mode = .member
            try takeMember(from: &arguments)
            settings.dataDirectory = absolute(try arguments.option("--data") ?? "\(home)-S\(settings.id)")
            settings.isFirstStart = arguments.flag("--first-start")
        } else {
            let servers = try Self.servers(&arguments)
            let port = try arguments.number("--port", in: 0...65536 - servers) ?? 7400
            mode = .local(servers: servers, port: port, restart: try Self.restart(&arguments))
            settings.dataDirectory = absolute(try arguments.option("--data") ?? home)
        }
        if let word = arguments.words.first, let needed = Self.modeOptions[word] {
            throw CommandError("\(word) applies only together with \(needed).", status: 2)
        }
        try arguments.finish()
        if case .member = mode { try checkDirectoryOfMember() }
    }

    /// A later start refuses `--first-start`, so that it cannot stay in a script until the day when the data is gone.
    private func checkDirectoryOfMember() throws {
        let path: String = settings.dataDirectory
        if settings.isFirstStart, DataFiles.haveState(in: path) {
            throw CommandError("a server has already started in \(path); leave out --first-start.", status: 2)
        }
        guard !settings.isFirstStart, DataFiles.areMissing(in: path) else { return }
        throw CommandError(
            "\(path) is missing or empty. If S\(settings.id) has never run, add --first-start. Otherwise name its "
                + "directory with --data, or leave it stopped: a server that forgets its votes and entries can lose "
                + "acknowledged writes.", status: 2)
    }

    private static func restart(_ arguments: inout Arguments) throws -> Duration? {
        let delay = try arguments.duration("--restart", in: .zero ... .seconds(3600))
        guard arguments.flag("--no-restart") else { return delay ?? .seconds(10) }
        if delay != nil { note("warning: --no-restart overrides --restart.") }
        return nil
    }

    private static func servers(_ arguments: inout Arguments) throws -> Int {
        try arguments.number("--servers", in: 1...mostServers) ?? 3
    }

    private static func minutes(_ arguments: inout Arguments) throws -> Duration {
        let text = try arguments.option("--minutes") ?? "1"
        guard let minutes = Double(text), (0.1...60).contains(minutes) else {
            throw CommandError("--minutes \(text) is not understood; write a number from 0.1 to 60.", status: 2)
        }
        return .seconds(60 * minutes)
    }

    private mutating func takeMember(from arguments: inout Arguments) throws {
        guard let peers = try arguments.option("--peers"), arguments.words.contains("--id") else {
            throw CommandError("--id and --peers go together, as in --id 0 --peers a:7400,b:7400,c:7400.", status: 2)
        }
        let names = peers.components(separatedBy: ",")
        guard names.count <= Self.mostServers else {
            throw CommandError("--peers names \(names.count) servers; the limit is \(Self.mostServers).", status: 2)
        }
        let addresses = try names.map(Address.init(resolving:))
        guard Set(addresses).count == addresses.count, !addresses.contains(where: \.isWildcard) else {
            throw CommandError("--peers must give each server its own address, which others can reach.", status: 2)
        }
        guard Set(addresses.map(\.isLoopback)).count == 1 else {
            throw CommandError(
                "--peers mixes loopback and other addresses (\(addresses.map(\.description).joined(separator: ", "))); "
                    + "use addresses that every machine can reach.", status: 2)
        }
        settings.addresses = addresses
        settings.id = try arguments.number("--id", in: 0...addresses.count - 1) ?? 0
        settings.cluster = try arguments.option("--cluster") ?? peers
        settings.secret = try arguments.secret("--secret-file") ?? []
        settings.password = try arguments.secret("--password-file")
        guard addresses[0].isLoopback || (!settings.secret.isEmpty && settings.password != nil) else {
            throw CommandError(
                "\(addresses[settings.id]) is not a loopback address, so it needs --secret-file for peers and "
                    + "--password-file for clients. Create each with: head -c 24 /dev/urandom | base64 > FILE",
                status: 2)
        }
        guard settings.secret != settings.password else {
            throw CommandError("the password is sent unencrypted, so it must differ from the secret.", status: 2)
        }
    }
}

extension Arguments {
    /// Takes `--name 25ms` or `--name 1.5s`.
    mutating func duration(_ name: String, in range: ClosedRange<Duration>) throws -> Duration? {
        guard let text = try option(name) else { return nil }
        let (digits, unit) = text.hasSuffix("ms") ? (text.dropLast(2), 0.001) : (text.dropLast(), 1)
        if text.hasSuffix("s"), let number = Double(digits), (0..<1e9).contains(number) {
            let duration = Duration.microseconds(Int((number * unit * 1e6).rounded()))
            if range.contains(duration) { return duration }
        }
        throw CommandError(
            "\(name) \(text) is not understood; write a time with its unit, from \(range.lowerBound.text) to "
                + "\(range.upperBound.text).", status: 2)
    }

    /// Takes `--name FILE`, and returns the file's contents without the final line break.
    fileprivate mutating func secret(_ name: String) throws -> [UInt8]? {
        guard let path = try option(name) else { return nil }
        guard let file = FileHandle(forReadingAtPath: path) else {
            throw CommandError("\(name) \(path) cannot be read; check its name and permissions.", status: 2)
        }
        var bytes = Array((try? file.read(upToCount: 2048)) ?? Data())
        while bytes.last == 10 || bytes.last == 13 { bytes.removeLast() }
        guard (16...1024).contains(bytes.count) else {
            throw CommandError(
                "\(name) \(path) must hold 16 to 1024 bytes. Create it with: head -c 24 /dev/urandom | base64 > FILE",
                status: 2)
        }
        return bytes
    }
}
