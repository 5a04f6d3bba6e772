// A guest program runs code that nobody trusts, one server a process. Its first process runs none of that: before any
// constructor of the program or of a library, in .preinit_array, it becomes a nursery that forks a process whenever the host
// wants one. So each server begins with memory in which nobody has written, and after a tenth of the time that a program
// takes to load. Each new process first gives up all that it won't need, and then goes on to its constructors and to main.

#define _GNU_SOURCE
#include "CGuest.h"

extern void *swift_task_enqueueGlobal_hook;

void *quorum_global_hook(void) { return &swift_task_enqueueGlobal_hook; }

#if defined(__linux__)

#include <errno.h>
#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <signal.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

enum { host = 3 };

#if defined(__x86_64__)
#define ARCHITECTURE AUDIT_ARCH_X86_64
#elif defined(__aarch64__)
#define ARCHITECTURE AUDIT_ARCH_AARCH64
#endif

#define LOAD(field) BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define RETURN(value) BPF_STMT(BPF_RET | BPF_K, value)
// The next instruction is for this call only.
#define IF(value) BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 0, 1)
#define ALLOW(name) IF(__NR_##name), RETURN(SECCOMP_RET_ALLOW)

/// What a server may still ask of the kernel: memory, time, threads of its own, and the pipe to its host. No file, no network,
/// no other process, and no way into their memory.
static int give_up_the_rest(void) {
    struct sock_filter filter[] = {
        LOAD(arch), IF(ARCHITECTURE), BPF_STMT(BPF_JMP | BPF_JA, 1), RETURN(SECCOMP_RET_KILL_PROCESS),
        LOAD(nr),
        ALLOW(read), ALLOW(write), ALLOW(sendto), ALLOW(futex), ALLOW(clock_gettime),
        ALLOW(mmap), ALLOW(munmap), ALLOW(mprotect), ALLOW(mremap), ALLOW(madvise), ALLOW(brk),
        ALLOW(exit), ALLOW(exit_group), ALLOW(close), ALLOW(getrandom), ALLOW(gettid), ALLOW(getpid),
        ALLOW(rt_sigaction), ALLOW(rt_sigprocmask), ALLOW(rt_sigreturn), ALLOW(sigaltstack), ALLOW(restart_syscall),
        ALLOW(set_robust_list), ALLOW(rseq), ALLOW(sched_yield), ALLOW(sched_getaffinity), ALLOW(clock_nanosleep),
        ALLOW(getuid), ALLOW(geteuid), ALLOW(getgid), ALLOW(getegid), ALLOW(uname), ALLOW(fstat),
        // Threads, but no processes. What clone3 is asked for can't be seen here; without it libraries use clone.
        IF(__NR_clone3), RETURN(SECCOMP_RET_ERRNO | ENOSYS),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, __NR_clone, 0, 4),
        LOAD(args[0]), BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, CLONE_THREAD, 0, 1), RETURN(SECCOMP_RET_ALLOW),
        RETURN(SECCOMP_RET_ERRNO | EPERM),
        // A signal to itself, which is how a program aborts.
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, __NR_tgkill, 0, 4),
        LOAD(args[0]), IF((unsigned)getpid()), RETURN(SECCOMP_RET_ALLOW),
        RETURN(SECCOMP_RET_ERRNO | EPERM),
        RETURN(SECCOMP_RET_ERRNO | EPERM),
    };
    struct sock_fprog program = {.len = sizeof filter / sizeof *filter, .filter = filter};
    if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) != 0) return -1;
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &program);
}

/// Waits for a word of the host: a number, and perhaps a socket.
/// - Returns: the socket; -1 if there is none, -2 if the host has gone.
static int hear(int *number) {
    union {
        struct cmsghdr header;
        char bytes[CMSG_SPACE(sizeof(int))];
    } control;
    struct iovec word = {.iov_base = number, .iov_len = sizeof *number};
    struct msghdr message = {
        .msg_iov = &word, .msg_iovlen = 1, .msg_control = &control, .msg_controllen = sizeof control};
    ssize_t count;
    while ((count = recvmsg(host, &message, 0)) < 0 && errno == EINTR) continue;
    if (count != sizeof *number) return -2;
    struct cmsghdr *header = CMSG_FIRSTHDR(&message);
    if (header == NULL || header->cmsg_type != SCM_RIGHTS) return -1;
    int descriptor;
    memcpy(&descriptor, CMSG_DATA(header), sizeof descriptor);
    return descriptor;
}

static int is_guest(char **envp) {
    for (; *envp != NULL; envp++) {
        if (strcmp(*envp, "LAB_SERVERS=1") == 0) return 1;
    }
    return 0;
}

/// Forks a process for each socket that comes, and answers with its number; to the number of a process it answers how that
/// ended. Returns in the new processes.
static void be_a_nursery(int argc, char **argv, char **envp) {
    (void)argc;
    (void)argv;
    if (!is_guest(envp)) {
        static const char text[] = "This program holds servers of a submission, and does nothing by itself: see 'labs grade --isolate'.\n";
        _exit(write(2, text, sizeof text - 1) < 0 ? 1 : 2);
    }
    for (;;) {
        int number = 0;
        int descriptor = hear(&number);
        if (descriptor == -2) _exit(0);
        int answer = 0;
        if (descriptor == -1) {
            if (waitpid(number, &answer, 0) != number) answer = -1;
        } else {
            // Of most nobody asks how they ended.
            while (waitpid(-1, NULL, WNOHANG) > 0) continue;
            pid_t nursery = getpid();
            answer = fork();
            if (answer == 0) {
                // Should the nursery go, its children do, too.
                prctl(PR_SET_PDEATHSIG, SIGKILL);
                if (getppid() != nursery || dup2(descriptor, host) != host) _exit(1);
                close(descriptor);
                if (give_up_the_rest() != 0) _exit(99);
                return;
            }
            close(descriptor);
        }
        if (write(host, &answer, sizeof answer) != sizeof answer) _exit(0);
    }
}

__attribute__((section(".preinit_array"), used)) static void (*const first_of_all)(int, char **, char **) = be_a_nursery;

#endif
