// posix_spawn with what glibc adds to it, and messages that carry descriptors: what Swift doesn't see.

#define _GNU_SOURCE
#include "CSpawn.h"

#include <errno.h>
#include <signal.h>
#include <spawn.h>
#include <string.h>
#include <sys/socket.h>
#if defined(__linux__)
#include <sys/prctl.h>
#include <sys/xattr.h>
#endif

int quorum_spawn(pid_t *pid, const int *descriptors, int count, const char *directory, char *const *words,
                 char *const *variables) {
    posix_spawn_file_actions_t actions;
    posix_spawnattr_t attributes;
    int problem = posix_spawn_file_actions_init(&actions);
    if (problem != 0) return problem;
    problem = posix_spawnattr_init(&attributes);
    if (problem != 0) {
        posix_spawn_file_actions_destroy(&actions);
        return problem;
    }
    for (int number = 0; number < count && problem == 0; number++) {
        problem = posix_spawn_file_actions_adddup2(&actions, descriptors[number], number);
    }
    short flags = POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF;
#if defined(__linux__)
    flags |= POSIX_SPAWN_SETSID;
    if (problem == 0) problem = posix_spawn_file_actions_addclosefrom_np(&actions, count);
    if (problem == 0) problem = posix_spawn_file_actions_addchdir_np(&actions, directory);
#else
    (void)directory;
#endif
    sigset_t none, all;
    sigemptyset(&none);
    sigfillset(&all);
    posix_spawnattr_setsigmask(&attributes, &none);
    posix_spawnattr_setsigdefault(&attributes, &all);
    posix_spawnattr_setflags(&attributes, flags);
    if (problem == 0) problem = posix_spawnp(pid, words[0], &actions, &attributes, words, variables);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    return problem;
}

int quorum_send_descriptor(int socket, int number, int descriptor) {
    union {
        struct cmsghdr header;
        char bytes[CMSG_SPACE(sizeof(int))];
    } control;
    memset(&control, 0, sizeof control);
    struct iovec word = {.iov_base = &number, .iov_len = sizeof number};
    struct msghdr message = {.msg_iov = &word, .msg_iovlen = 1};
    if (descriptor >= 0) {
        message.msg_control = &control;
        message.msg_controllen = sizeof control;
        struct cmsghdr *header = CMSG_FIRSTHDR(&message);
        header->cmsg_level = SOL_SOCKET;
        header->cmsg_type = SCM_RIGHTS;
        header->cmsg_len = CMSG_LEN(sizeof descriptor);
        memcpy(CMSG_DATA(header), &descriptor, sizeof descriptor);
    }
    ssize_t count;
    while ((count = sendmsg(socket, &message, MSG_NOSIGNAL)) < 0 && errno == EINTR) continue;
    return count == sizeof number ? 0 : -1;
}

void quorum_hide_memory(void) {
#if defined(__linux__)
    prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
#endif
}

int quorum_has_access_list(const char *path) {
#if defined(__linux__)
    return getxattr(path, "system.posix_acl_access", NULL, 0) > 0;
#else
    (void)path;
    return 0;
#endif
}
