// Starts a submitted program so that it can only compute, read its own files, and use the descriptors that it is given.

#define _GNU_SOURCE
#include "CSpawn.h"

#include <errno.h>

#if defined(__linux__)

#include <fcntl.h>
#include <linux/audit.h>
#include <linux/capability.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <pthread.h>
#include <sched.h>
#include <signal.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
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

/// Leaves out all that could carry data to another process or to a later one: files that are written, locks, sockets,
/// shared memory, keys and signals. Threads are allowed, but no further process, so one number is all its memory.
static int restrict_system_calls(void) {
    const unsigned self = (unsigned)syscall(SYS_getpid);
    struct sock_filter filter[] = {
        LOAD(arch), IF(ARCHITECTURE, 1), BPF_STMT(BPF_JMP | BPF_JA, 1), BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_KILL_PROCESS),
        LOAD(nr),
        ALLOW(read), ALLOW(write), ALLOW(futex), ALLOW(readv), ALLOW(writev), ALLOW(pread64), ALLOW(lseek), ALLOW(close),
        ALLOW(munmap), ALLOW(mprotect), ALLOW(mremap), ALLOW(madvise), ALLOW(brk), ALLOW(membarrier),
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
    struct sock_fprog program = {.len = sizeof filter / sizeof *filter, .filter = filter};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) || prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program);
}

/// The wrappers of these calls would act on all threads of the parent, whose memory this process still shares.
static int give_up_privileges(uid_t user) {
    if (user != 0) {
        return syscall(SYS_setgroups, 0, NULL) || syscall(SYS_setresgid, user, user, user) ||
               syscall(SYS_setresuid, user, user, user);
    }
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct none[2] = {{0}};
    return (int)syscall(SYS_capset, &header, none);
}

/// Returns only if it fails.
__attribute__((noinline)) static void become(const int *descriptors, const char *root, const char *directory,
                                             uid_t user, char *const *words, char *const *variables) {
    for (int number = 0; number < 3; number++) {
        if (dup2(descriptors[number], number) != number) return;
    }
    closefrom(3);
    // The graders watch resident memory. This limit stops one huge allocation between two measurements.
    const struct rlimit data = {(rlim_t)3 << 30, (rlim_t)3 << 30}, files = {64, 64};
    sigset_t none;
    sigemptyset(&none);
    if ((*root != '\0' && chroot(root) != 0) || chdir(directory) != 0 || setrlimit(RLIMIT_DATA, &data) != 0 ||
        setrlimit(RLIMIT_NOFILE, &files) != 0 || give_up_privileges(user) != 0 || restrict_system_calls() != 0 ||
        sigprocmask(SIG_SETMASK, &none, NULL) != 0) {
        return;
    }
    execve(words[0], words, variables);
}

int quorum_spawn_confined(pid_t *pid, const int *descriptors, const char *root, const char *directory, uid_t user,
                          char *const *words, char *const *variables) {
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    volatile int problem = 0;
    // A whole fork would copy the graders' page tables for each server that starts.
    pid_t child = vfork();
    if (child == 0) {
        become(descriptors, root, directory, user, words, variables);
        problem = errno != 0 ? errno : EPERM;
        _exit(127);
    }
    if (child < 0) problem = errno;
    pthread_sigmask(SIG_SETMASK, &before, NULL);
    if (child > 0 && problem != 0) waitpid(child, NULL, 0);
    *pid = child;
    return problem;
}

#else

int quorum_spawn_confined(pid_t *pid, const int *descriptors, const char *root, const char *directory, uid_t user,
                          char *const *words, char *const *variables) {
    (void)pid, (void)descriptors, (void)root, (void)directory, (void)user, (void)words, (void)variables;
    return ENOSYS;
}

#endif
