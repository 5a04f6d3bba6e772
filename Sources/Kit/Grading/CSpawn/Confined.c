// Starts a submitted program so that it can only compute, read its own files, and use the descriptors that it is given.
// Without namespaces, it also starts the program's build.

#define _GNU_SOURCE
#include "CSpawn.h"

#include <errno.h>

#if defined(__linux__)

#include <linux/capability.h>
#include <pthread.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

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

static int confine_run(const struct quorum_confinement *confinement) {
    // The graders watch resident memory. This limit stops one huge allocation between two measurements.
    const struct rlimit data = {(rlim_t)3 << 30, (rlim_t)3 << 30}, files = {64, 64};
    return setrlimit(RLIMIT_DATA, &data) || setrlimit(RLIMIT_NOFILE, &files) || give_up_privileges(confinement->user) ||
           (!confinement->is_launcher && quorum_restrict_run());
}

static int confine_build(const struct quorum_confinement *confinement) {
    // Tools expect this signal, which `labs` ignores.
    signal(SIGPIPE, SIG_DFL);
    const bool reaches_others = confinement->user == 0 && confinement->landlock_version < LANDLOCK_VERSION_FOR_SIGNALS;
    return setsid() < 0 || give_up_privileges(confinement->user) || quorum_restrict_build() ||
           (reaches_others && quorum_forbid_signals());
}

/// Returns only if it fails.
__attribute__((noinline)) static void become(const int *descriptors, const struct quorum_confinement *confinement,
                                             char *const *words, char *const *variables) {
    for (int number = 0; number < 3; number++) {
        if (dup2(descriptors[number], number) != number) return;
    }
    closefrom(3);
    sigset_t none;
    sigemptyset(&none);
    if ((*confinement->root != '\0' && chroot(confinement->root)) || prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) ||
        (confinement->landlock_version > 0 && quorum_restrict_files(confinement)) || chdir(confinement->directory) ||
        (confinement->is_build ? confine_build : confine_run)(confinement) || sigprocmask(SIG_SETMASK, &none, NULL)) {
        return;
    }
    execve(words[0], words, variables);
}

int quorum_spawn_confined(pid_t *pid, const int *descriptors, const struct quorum_confinement *confinement,
                          char *const *words, char *const *variables) {
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);
    volatile int problem = 0;
    // A whole fork would copy the graders' page tables for each server that starts.
    pid_t child = vfork();
    if (child == 0) {
        become(descriptors, confinement, words, variables);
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

int quorum_spawn_confined(pid_t *pid, const int *descriptors, const struct quorum_confinement *confinement,
                          char *const *words, char *const *variables) {
    (void)pid, (void)descriptors, (void)confinement, (void)words, (void)variables;
    return ENOSYS;
}

#endif
