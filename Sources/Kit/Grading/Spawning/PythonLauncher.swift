import CSpawn
import Foundation
import KitSupport

/// Starts the processes of a program in Python as copies of one interpreter that has imported the standard modules. A
/// copy starts sooner than a new interpreter, and shares most of its memory until it writes there.
///
/// That interpreter runs only the script below, and sees no event. It has a program's confinement apart from the filter
/// of system calls, which each copy installs before it reads any submitted code. So a copy knows no more than a new
/// process, and can do no more.
final class PythonLauncher {
    /// It takes three descriptors from the socket, and answers with the copy's process ID.
    private static let source: String = """
        import sys
        del sys.path[0]
        import _socket, ctypes, gc, os
        import abc, binascii, collections.abc, copy, dataclasses, enum, functools, json, types, typing
        from importlib.machinery import SourceFileLoader

        folder, script, clone, flags, rules, blank = sys.argv[1:]
        rules, blank = binascii.a2b_base64(rules), int(blank).to_bytes(4, sys.byteorder)
        path = os.path.join(os.path.realpath(folder), script)
        # The program's own module would have to replace the standard one.
        if any(name.split(".")[0] in sys.modules for name in os.listdir(folder) if name != script):
            os._exit(1)

        class Filter(ctypes.Structure):
            _fields_ = [("count", ctypes.c_ushort), ("rules", ctypes.c_char_p)]

        def words(*numbers):
            return [ctypes.c_long(int(number)) for number in numbers]

        def descriptor():
            _, control, _, _ = graders.recvmsg(4, _socket.CMSG_SPACE(4))
            return int.from_bytes(control[0][2], sys.byteorder) if control else os._exit(0)

        libc = ctypes.PyDLL(None)
        syscall, prctl, graders = libc.syscall, libc.prctl, _socket.socket(fileno=0)
        # A collection would write to every object, and so copy its page.
        gc.freeze()
        while True:
            descriptors = [descriptor() for _ in range(3)]
            copied = syscall(*words(clone, flags, 0, 0, 0, 0))
            if copied == 0:
                break
            for number in descriptors:
                os.close(number)
            graders.send(b"started %d" % copied)

        graders.detach()
        for number in range(3):
            os.dup2(descriptors[number], number)
        os.closerange(3, 64)
        os.chdir(folder)
        own = Filter(len(rules) // 8, rules.replace(blank, os.getpid().to_bytes(4, sys.byteorder)))
        PR_SET_SECCOMP, SECCOMP_MODE_FILTER = 22, 2
        if prctl(*words(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, ctypes.addressof(own), 0, 0)) != 0:
            os._exit(126)

        launcher, main = sys.modules["__main__"], types.ModuleType("__main__")
        main.__file__, main.__loader__ = path, SourceFileLoader("__main__", path)
        main.__builtins__ = __builtins__
        sys.modules["__main__"], sys.argv = main, [script]
        sys.path.insert(0, os.path.dirname(path))
        try:
            exec(main.__loader__.get_code("__main__"), vars(main))
        except Exception as error:
            error.__traceback__ = error.__traceback__.tb_next
            sys.excepthook(type(error), error, error.__traceback__)
            sys.exit(1)
        """

    /// What a launcher can serve. A copy becomes a child of the launcher's parent, so a forked process needs its own.
    private struct Purpose: Equatable {
        let owner: pid_t = getpid()
        let script: String
        let environment, confinement: [String: String]
    }

    /// The launcher is nil if it has failed. Only the run's thread uses this.
    nonisolated(unsafe) private static var current: (purpose: Purpose, launcher: PythonLauncher?)?

    private let owner: pid_t = getpid()
    private let process: pid_t
    private let socket: Int32

    /// - Parameter descriptors: three.
    /// - Returns: the ID of a child of this process. Nil if the program must be started in the ordinary way, for
    ///   example because this Python lacks `ctypes`.
    static func start(_ script: String, descriptors: [Int32], environment: [String: String], confinement: Confinement)
        -> pid_t?
    {
        let purpose = Purpose(script: script, environment: environment, confinement: confinement.environment)
        if current?.purpose != purpose {
            current = (purpose, PythonLauncher(script, environment: environment, confinement: confinement))
        }
        if let copy = current?.launcher?.copy(with: descriptors) { return copy }
        current?.launcher = nil
        return nil
    }

    private init?(_ script: String, environment: [String: String], confinement: Confinement) {
        var (recipe, ends): (quorum_copying, [Int32]) = (quorum_copying(), [-1, -1])
        var filter: [UInt8] = Array(repeating: 0, count: Int(QUORUM_LONGEST_FILTER))
        guard quorum_prepare_copying(&recipe, &filter, &ends) == 0 else { return nil }
        defer { close(ends[1]) }
        let rules: String = Data(filter.prefix(Int(recipe.filter_size))).base64EncodedString()
        // In the program's folder, Python could import a submitted file before the script begins.
        let command: [String] = [
            "/bin/sh", "-c", #"cd / && exec python3 -S -c "$@""#, "sh", Self.source, confinement.folder, script,
            "\(recipe.call)", "\(recipe.flags)", rules, "\(recipe.blank)",
        ]
        guard
            let started = try? ChildProcess.spawn(
                command, environment: environment, descriptors: [ends[1], ends[1], ends[1]], confinement: confinement,
                isLauncher: true)
        else {
            close(ends[0])
            return nil
        }
        (process, socket) = (started, ends[0])
    }

    deinit {
        close(socket)
        guard owner == getpid() else { return }
        kill(process, SIGKILL)
        waitpid(process, nil, 0)
    }

    private func copy(with descriptors: [Int32]) -> pid_t? {
        guard descriptors.allSatisfy({ quorum_send_descriptor(socket, 0, $0) == 0 }) else { return nil }
        let longest: Int = 32
        var answer: [UInt8] = Array(repeating: 0, count: longest)
        var count: Int
        repeat { count = read(socket, &answer, longest) } while count < 0 && errno == EINTR
        let words: [Substring] = String(decoding: answer.prefix(max(0, count)), as: UTF8.self).split(separator: " ")
        guard words.count == 2, words[0] == "started", let copy = pid_t(words[1]), copy > 0 else { return nil }
        return copy
    }
}
