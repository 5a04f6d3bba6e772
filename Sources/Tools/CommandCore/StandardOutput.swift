#if canImport(Glibc)
    // Glibc declares `stdout` as a mutable global.
    @preconcurrency import Glibc
#else
    import Foundation
#endif

/// Checks that all that a command has printed was written.
/// - Throws: `CommandError` if it was not, because a script would otherwise take a part for the whole.
func finishStandardOutput() throws {
    guard fflush(stdout) != 0 || ferror(stdout) != 0 else { return }
    // A reader such as `head` has seen enough. The status is that of a process which SIGPIPE has ended.
    if lseek(STDOUT_FILENO, 0, SEEK_CUR) == -1, errno == ESPIPE { exit(128 + SIGPIPE) }
    throw CommandError(
        "the standard output can't be written, so it is incomplete. Check that it is open, and its disk has space.",
        status: 2)
}

/// Fills each closed standard descriptor, or the next file to be opened, such as a server's journal, would get its
/// number and all that is printed. The stand-in is read-only, so that printing still fails.
func reserveStandardDescriptors() {
    for descriptor: Int32 in 0...2 where fcntl(descriptor, F_GETFD) == -1 { _ = open("/dev/null", O_RDONLY) }
}
