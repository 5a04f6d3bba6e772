// The swiftbuild build system makes one program, `<Target>-test-runner`, for each test target, and `swift test` runs
// them all, one after the other. This file lets them print one score together (see ScoreRelay.swift). It is C because
// it must also act in a runner that runs no grader.

#include "CTestRunner.h"

#if defined(__linux__) && !defined(QUORUM_PORTABLE)

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

// Package.swift defines QUORUM_TEST_TARGETS as the bytes of the targets' names, separated by commas.
static const unsigned char targets[] = {QUORUM_TEST_TARGETS};
static const char suffix[] = "-test-runner";

bool quorum_is_child_of_swift_test(void) {
    char path[64], name[32] = "";
    snprintf(path, sizeof path, "/proc/%d/comm", (int)getppid());
    FILE *file = fopen(path, "r");
    if (file == NULL) return false;
    bool is_child = fgets(name, sizeof name, file) != NULL && strcmp(name, "swift-test\n") == 0;
    fclose(file);
    return is_child;
}

// Whether a list of tests, such as `A.B/c,D.E/f`, has one of this target.
static bool names_target(const char *tests, const char *target, size_t length) {
    for (const char *test = tests;; test++) {
        if (strncmp(test, target, length) == 0 && test[length] == '.') return true;
        if ((test = strchr(test, ',')) == NULL) return false;
    }
}

static bool has_argument(char **argv, const char *word) {
    for (; *argv != NULL; argv++) {
        if (strcmp(*argv, word) == 0) return true;
    }
    return false;
}

__attribute__((constructor)) static void join_the_other_runners(int argc, char **argv) {
    unsetenv("LAB_TEST_TARGETS");
    const char *slash = strrchr(argv[0], '/');
    const char *target = slash == NULL ? argv[0] : slash + 1;
    const char *end = strstr(target, suffix);
    if (!quorum_is_child_of_swift_test()) return;

    // Runners without a test to run end silently, or their reports would push the score off the screen.
    if (has_argument(argv, "swift-testing")) {
        // A lab's own graders, such as Lab2ATests, use XCTest only. Swift Testing ends with this status if it finds none.
        int length = 0;
        sscanf(target, "%*3[LabMIT]%*[0-9]%*1[A-Z]Tests%n", &length);
        sscanf(target, "MIT1Tests%n", &length);
        if (target + length == end) _exit(EX_UNAVAILABLE);
        if (!has_argument(argv, "--list-tests")) quorum_silence_empty_run();
        return;
    }
    if (end == NULL || (argc > 1 && argv[1][0] == '-')) return;
    if (argc > 1 && !names_target(argv[1], target, (size_t)(end - target))) _exit(0);

    setenv("LAB_TEST_TARGETS", (const char *)targets, 1);
    atexit(quorum_test_runner_will_exit);
}

#endif
