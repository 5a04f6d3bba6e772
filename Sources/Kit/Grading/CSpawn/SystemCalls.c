// The seccomp filters of a submitted program and of its build.

#define _GNU_SOURCE
#include "CSpawn.h"

#if defined(__linux__)

#include <errno.h>
#include <fcntl.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <linux/sockios.h>
#include <sched.h>
#include <signal.h>
#include <stddef.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#if defined(__x86_64__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#endif

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define PASS BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
#define FAIL(error) BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | (error))
// The next `count` instructions are for this value only.
#define IF(value, count) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, count)
#define ALLOW(name) IF(__NR_##name, 1), PASS
// Allows a call if an argument has none of these bits.
#define ALLOW_WITHOUT(name, index, bits, error) \
    IF(__NR_##name, 4), LOAD(args[index]), BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, bits, 0, 1), FAIL(error), PASS
// Allows a call about this process, which 0 names too.
#define ALLOW_ON_ITSELF(name) IF(__NR_##name, 6), LOAD(args[0]), IF(self, 1), PASS, IF(0, 1), PASS, FAIL(EPERM)
#define WRITING (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)
#define LOAD_NUMBER \
    LOAD(arch), IF(ARCHITECTURE, 1), BPF_STMT(BPF_JMP | BPF_JA, 1), \
    BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS), LOAD(nr)
#define REFUSE(name) IF(__NR_##name, 1), FAIL(EPERM)
// Reports success, and does nothing.
#define IGNORE(name) IF(__NR_##name, 1), FAIL(0)
// Refuses a call if an argument has one of two values under a mask.
#define REFUSE_WITH(name, index, mask, first, second) \
    IF(__NR_##name, 7), LOAD(args[index]), BPF_STMT(BPF_ALU | BPF_AND | BPF_K, mask), IF(first, 1), FAIL(EPERM), \
    IF(second, 1), FAIL(EPERM), PASS
#define REFUSE_TRUNCATING(name, index) REFUSE_WITH(name, index, O_TRUNC | O_ACCMODE, O_TRUNC, O_TRUNC | O_ACCMODE)

// Old headers lack these numbers, which are the same on all architectures.
enum { PIDFD_SEND_SIGNAL = 424, IO_URING_SETUP = 425, OPENAT2 = 437, FIRST_OF_X32 = 0x40000000 };

static int install(struct sock_filter *filter, unsigned short count) {
    struct sock_fprog program = {.len = count, .filter = filter};
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program);
}

/// Leaves out all that could carry data to another process or to a later one: files that are written, locks, sockets,
/// shared memory, keys and signals. Threads are allowed, but no further process, so one number is all its memory.
/// - Returns: the number of bytes.
static unsigned write_run_filter(unsigned self, void *result) {
    struct sock_filter filter[] = {
        LOAD_NUMBER,
        ALLOW(read), ALLOW(write), ALLOW(futex), ALLOW(readv), ALLOW(writev), ALLOW(pread64), ALLOW(lseek),
        ALLOW(close), ALLOW(munmap), ALLOW(mprotect), ALLOW(mremap), ALLOW(madvise), ALLOW(brk), ALLOW(membarrier),
        ALLOW(clock_gettime), ALLOW(clock_getres), ALLOW(gettimeofday), ALLOW(nanosleep), ALLOW(clock_nanosleep),
        ALLOW(rt_sigaction), ALLOW(rt_sigprocmask), ALLOW(rt_sigreturn), ALLOW(rt_sigsuspend), ALLOW(sigaltstack),
        ALLOW(restart_syscall), ALLOW(set_robust_list), ALLOW(set_tid_address), ALLOW(rseq), ALLOW(sched_yield),
        ALLOW(exit), ALLOW(exit_group), ALLOW(execve), ALLOW(getrandom), ALLOW(gettid), ALLOW(getpid), ALLOW(getppid),
        ALLOW(getuid), ALLOW(geteuid), ALLOW(getgid), ALLOW(getegid), ALLOW(uname), ALLOW(getrusage), ALLOW(times),
        ALLOW(fstat), ALLOW(newfstatat), ALLOW(statx), ALLOW(faccessat), ALLOW(readlinkat), ALLOW(getdents64),
        ALLOW(getcwd), ALLOW(chdir), ALLOW(fchdir), ALLOW(dup), ALLOW(dup3), ALLOW(pipe2), ALLOW(eventfd2),
        ALLOW(epoll_create1), ALLOW(epoll_ctl), ALLOW(epoll_pwait), ALLOW(ppoll), ALLOW(pselect6), ALLOW(getrlimit),
        ALLOW(sched_getaffinity), ALLOW(sysinfo),
#if defined(__x86_64__)
        ALLOW(arch_prctl), ALLOW(stat), ALLOW(lstat), ALLOW(access), ALLOW(readlink), ALLOW(dup2), ALLOW(pipe),
        ALLOW(poll), ALLOW(select), ALLOW(epoll_wait), ALLOW(time), ALLOW_WITHOUT(open, 1, WRITING, EROFS),
#endif
        ALLOW_WITHOUT(openat, 2, WRITING, EROFS), ALLOW_ON_ITSELF(tgkill), ALLOW_ON_ITSELF(prlimit64),
        // Shared pages that have no file would not count as its memory.
        IF(__NR_mmap, 5), LOAD(args[3]), BPF_STMT(BPF_ALU | BPF_AND | BPF_K, MAP_SHARED | MAP_ANONYMOUS),
        IF(MAP_SHARED | MAP_ANONYMOUS, 1), FAIL(EPERM), PASS,
        // The commands above F_SETFL are mostly about locks and signals.
        IF(__NR_fcntl, 6), LOAD(args[1]), IF(F_DUPFD_CLOEXEC, 1), PASS,
        BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, F_SETFL, 0, 1), FAIL(EINVAL), PASS,
        // 0x5421 is FIONBIO. The only other usual request asks whether a descriptor is a terminal.
        IF(__NR_ioctl, 4), LOAD(args[1]), IF(0x5421, 1), PASS, FAIL(ENOTTY),
        IF(__NR_clone, 4), LOAD(args[0]), BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_THREAD, 0, 1), PASS, FAIL(EPERM),
        // Libraries take this error as a sign of an old kernel, and fall back to the calls above.
        FAIL(ENOSYS),
    };
    _Static_assert(sizeof filter <= QUORUM_LONGEST_FILTER, "the filter has outgrown its buffer");
    memcpy(result, filter, sizeof filter);
    return sizeof filter;
}

int quorum_restrict_run(void) {
    struct sock_filter filter[QUORUM_LONGEST_FILTER / sizeof(struct sock_filter)];
    return install(filter, write_run_filter((unsigned)syscall(SYS_getpid), filter) / sizeof *filter);
}

int quorum_prepare_copying(struct quorum_copying *copying, void *filter, int *sockets) {
    // No instruction has these four bytes.
    *copying = (struct quorum_copying){.call = SYS_clone, .flags = CLONE_PARENT | SIGCHLD, .blank = 0x7bcdef9a};
    copying->filter_size = write_run_filter(copying->blank, filter);
    return socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, sockets);
}

/// A build without namespaces may start any tool, so this filter only closes what Landlock leaves open.
int quorum_restrict_build(void) {
    struct sock_filter filter[] = {
        LOAD_NUMBER,
        // These would be ways around the rules below.
        BPF_JUMP(BPF_JMP | BPF_JGE | BPF_K, FIRST_OF_X32, 0, 1), FAIL(ENOSYS),
        IF(IO_URING_SETUP, 1), FAIL(ENOSYS), IF(OPENAT2, 1), FAIL(ENOSYS),
        // A local service could read a file for the build. A pair of datagram sockets can send to any address.
        REFUSE(socket), REFUSE_WITH(socketpair, 1, 0xf, SOCK_DGRAM, SOCK_RAW),
        // Before its version 3, Landlock lets a process empty a file that it cannot open for writing.
        REFUSE(truncate), REFUSE_TRUNCATING(openat, 2),
#if defined(__x86_64__)
        REFUSE_TRUNCATING(open, 1),
#endif
        // All processes stay in one group, so that one signal ends them.
        IGNORE(setsid), IGNORE(setpgid),
        // Keys and these objects belong to the user, and outlast the build.
        REFUSE(keyctl), REFUSE(add_key), REFUSE(request_key), REFUSE(shmget), REFUSE(shmat), REFUSE(msgget),
        REFUSE(semget), REFUSE(mq_open),
        IF(__NR_prlimit64, 4), LOAD(args[0]), IF(0, 1), PASS, FAIL(EPERM),
        PASS,
    };
    return install(filter, sizeof filter / sizeof *filter);
}

/// A filter cannot tell a build's own processes from others, so it refuses every signal.
int quorum_forbid_signals(void) {
    struct sock_filter filter[] = {
        LOAD_NUMBER,
        REFUSE(kill), REFUSE(tkill), REFUSE(tgkill), REFUSE(rt_sigqueueinfo), REFUSE(rt_tgsigqueueinfo),
        IF(PIDFD_SEND_SIGNAL, 1), FAIL(EPERM),
        // The owner of a descriptor gets a signal when it is ready.
        REFUSE_WITH(fcntl, 1, ~0u, F_SETOWN, F_SETOWN_EX), REFUSE_WITH(ioctl, 1, ~0u, FIOSETOWN, SIOCSPGRP),
        PASS,
    };
    return install(filter, sizeof filter / sizeof *filter);
}

#else

int quorum_prepare_copying(struct quorum_copying *copying, void *filter, int *sockets) {
    (void)copying, (void)filter, (void)sockets;
    return -1;
}

#endif
