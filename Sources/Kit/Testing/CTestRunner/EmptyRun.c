// After XCTest, `swift test` starts the program again for Swift Testing. If that finds no test, it still ends the output
// with a green tick. This file holds its output back until a test starts, and drops it if there was none. Swift Testing
// runs as usual in a child process, so its status and its files stay the same.

#define _GNU_SOURCE

#include "CPlatform.h"
#include "CTestRunner.h"

#if defined(__linux__) && !defined(QUORUM_PORTABLE)

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

// The first "started" is that of the run.
static bool shows_a_test(const char *output) {
    const char *first = strstr(output, " started");
    return first != NULL && strstr(first + 1, " started") != NULL;
}

static void show(const char *bytes, size_t length) {
    fwrite(bytes, 1, length, stdout);
    fflush(stdout);
}

static _Noreturn void relay(int output, pid_t child) {
    quorum_pace_output();
    char held[4096];
    size_t length = 0;
    bool is_holding = true;
    for (ssize_t count; (count = read(output, held + length, sizeof held - 1 - length)) != 0;) {
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) break;
        held[length += (size_t)count] = '\0';
        is_holding = is_holding && length < sizeof held - 1 && !shows_a_test(held);
        if (is_holding) continue;
        show(held, length);
        length = 0;
    }
    int status = 1 << 8;
    while (waitpid(child, &status, 0) < 0 && errno == EINTR) {}
    if (!WIFEXITED(status) || WEXITSTATUS(status) != EX_UNAVAILABLE) show(held, length);
    if (WIFSIGNALED(status)) {
        signal(WTERMSIG(status), SIG_DFL);
        raise(WTERMSIG(status));
    }
    _exit(WIFEXITED(status) ? WEXITSTATUS(status) : 1);
}

void quorum_silence_empty_run(void) {
    int ends[2];
    if (pipe(ends) != 0) return;
    pid_t parent = getpid();
    pid_t child = fork();
    if (child == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        // No signal comes if the parent has already died.
        if (getppid() != parent) _exit(1);
        dup2(ends[1], STDOUT_FILENO);
        dup2(ends[1], STDERR_FILENO);
    }
    close(ends[1]);
    if (child > 0) relay(ends[0], child);
    close(ends[0]);
}

#endif
