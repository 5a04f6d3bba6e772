// The Linux calls that a real server needs and that Swift's Glibc module hides.

#define _GNU_SOURCE
#include "CLive.h"

#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

int quorum_poll(struct pollfd *descriptors, int count, uint64_t nanoseconds) {
    struct timespec timeout = {.tv_sec = nanoseconds / 1000000000, .tv_nsec = nanoseconds % 1000000000};
    return ppoll(descriptors, count, &timeout, NULL);
}

int quorum_end_with_parent(pid_t parent) {
    prctl(PR_SET_PDEATHSIG, SIGKILL, 0, 0, 0);
    return getppid() == parent ? 0 : -1;
}
