// Solutions share a scratch path, so its test program holds the one that was built last. `swift test --skip-build` and
// `labs --graders` build nothing. This file stops them if they would run another solution than LAB_SOLUTION names.

#include "CTestRunner.h"

#if defined(__linux__) && !defined(QUORUM_PORTABLE)

#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sysexits.h>
#include <unistd.h>

static const char built[] = {QUORUM_SOLUTION};
static const char only[] = {QUORUM_ONLY};
static const char root[] = {QUORUM_ROOT};

// Whether this program is where either build system puts it in the kit's default scratch path. A copy is not.
static bool is_in_shared_build(const char *kit) {
    char folder[PATH_MAX], scratch[PATH_MAX], program[PATH_MAX];
    snprintf(folder, sizeof folder, "%s/.build", kit);
    if (realpath(folder, scratch) == NULL || realpath("/proc/self/exe", program) == NULL) return false;
    if (strncmp(program, scratch, strlen(scratch)) != 0) return false;
    static const char *const patterns[] = {"/*/debug/*", "/*/release/*", "/out/Products/[DR]*/*"};
    for (size_t index = 0; index < sizeof patterns / sizeof *patterns; index++) {
        if (fnmatch(patterns[index], program + strlen(scratch), FNM_PATHNAME) == 0) return true;
    }
    return false;
}

// What Package.swift calls the adapter for programs.
static const char adapter[] = "LAB_PROGRAM";

static const char *prefix_of(const char *solution) {
    return *solution == '\0' ? "the code in Labs" : strcmp(solution, adapter) == 0 ? "" : "LAB_SOLUTION=";
}

static const char *advice_for(const char *wanted) {
    if (strcmp(wanted, adapter) == 0) {
        return *built == '\0' ? "unset LAB_PROGRAM" : "replace LAB_PROGRAM with LAB_SOLUTION=";
    }
    return *built == '\0' ? "unset LAB_SOLUTION" : strcmp(built, adapter) == 0 ? "set " : "set LAB_SOLUTION=";
}

static _Noreturn void stop(FILE *stream, const char *wanted, const char *option) {
    fprintf(stream, "error: the tests were last built with %s%s, not with %s%s.\n", prefix_of(built), built,
            prefix_of(wanted), wanted);
    fprintf(stream, "Leave out %s to build them again, or %s%s to run them as they are.\n", option, advice_for(wanted),
            built);
    fflush(stream);
    _exit(EX_CONFIG);
}

// It runs before `quorum_silence_empty_run` gives the process another parent.
__attribute__((constructor(200))) static void check_solution(void) {
    const char *variable = getenv("LAB_SOLUTION"), *kit_of_labs = getenv("QUORUM_KIT");
    const char *wanted = variable == NULL ? "" : variable, *program = getenv(adapter);
    if (*wanted == '\0' && program != NULL && *program != '\0') wanted = adapter;
    // Whoever has copied this program asks, because another build may have come in between.
    if (getenv("QUORUM_CHECKS_SOLUTION") != NULL) {
        const char *labs = getenv("LAB_ONLY");
        if (strcmp(wanted, built) != 0 || strcmp(labs == NULL ? "" : labs, only) != 0) _exit(EX_CONFIG);
    }
    if (strcmp(wanted, built) == 0) return;
    // A scratch path of its own is enough to name a solution.
    if (quorum_is_child_of_swift_test() && (*wanted != '\0' || is_in_shared_build(root))) {
        stop(stderr, wanted, "--skip-build");
    }
    // `labs` lists the tests first, and reads only standard output.
    if (kit_of_labs != NULL && is_in_shared_build(kit_of_labs)) stop(stdout, wanted, "--graders");
}

#endif
