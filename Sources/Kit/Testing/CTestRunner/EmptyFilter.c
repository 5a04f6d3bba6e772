// `swift test --filter` only warns if it selects no test, and then succeeds. This file makes it fail, but only when
// that is certain: whatever cannot be listed or matched here counts as selected.

#define _GNU_SOURCE

#include "CTestRunner.h"

#if defined(__linux__) && !defined(QUORUM_PORTABLE)

#include <ctype.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <regex.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

// Package.swift defines QUORUM_TEST_TARGETS as the bytes of the targets' names, separated by commas.
static const char targets[] = {QUORUM_TEST_TARGETS};
static const char suffix[] = "-test-runner";

// All values of --filter, and all of --skip, each joined into one expression. NULL if there are none.
static char *filters, *skips;
static regex_t wanted, unwanted;

static void add(char **all, const char *pattern) {
    char *joined;
    if (asprintf(&joined, "%s%s%s", *all == NULL ? "" : *all, *all == NULL ? "" : "|", pattern) < 0) abort();
    free(*all);
    *all = joined;
}

void quorum_note_filter(const char *pattern) { add(&filters, pattern); }
void quorum_note_skip(const char *pattern) { add(&skips, pattern); }

// SwiftPM's expressions have more syntax than those of POSIX, which would misread it.
static bool compile(regex_t *compiled, const char *pattern) {
    if (pattern == NULL || strstr(pattern, "(?") != NULL || strstr(pattern, "&&") != NULL) return false;
    for (const char *slash = pattern; (slash = strchr(slash, '\\')) != NULL; slash++) {
        if (isalnum((unsigned char)slash[1]) || strchr(pattern, '[') != NULL) return false;
    }
    return regcomp(compiled, pattern, REG_EXTENDED | REG_NOSUB) == 0;
}

static bool is_selected_xctest(const char *line) {
    return strchr(line, '/') != NULL && regexec(&wanted, line, 0, NULL, 0) == 0 &&
           (skips == NULL || regexec(&unwanted, line, 0, NULL, 0) != 0);
}

// Swift Testing also matches a filter against names that it does not list, such as a test's file.
static bool is_any_test(const char *line) { return strchr(line, '(') != NULL; }

// Whether a program lists a test that counts, or fails to list its tests.
static bool may_list(char *const *command, bool (*counts)(const char *line)) {
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0) return true;
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[1], STDOUT_FILENO);
    posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    pid_t child;
    bool has_started = posix_spawn(&child, command[0], &actions, NULL, command, environ) == 0;
    posix_spawn_file_actions_destroy(&actions);
    close(ends[1]);
    FILE *listing = fdopen(ends[0], "r");
    if (listing == NULL) abort();
    bool is_found = false;
    char *line = NULL;
    for (size_t capacity = 0; getline(&line, &capacity, listing) > 0;) {
        line[strcspn(line, "\n")] = '\0';
        is_found = is_found || counts(line);
    }
    free(line);
    fclose(listing);
    int status;
    if (!has_started || waitpid(child, &status, 0) < 0 || !WIFEXITED(status)) return true;
    return is_found || (WEXITSTATUS(status) != 0 && WEXITSTATUS(status) != EX_UNAVAILABLE);
}

// Finds this program or, with swiftbuild, all runners. There only the first target's runner looks, for all of them.
static bool find_programs(glob_t *programs) {
    char path[PATH_MAX], first[NAME_MAX + 2];
    if (realpath("/proc/self/exe", path) == NULL) return false;
    char *name = strrchr(path, '/');
    if (strstr(name, suffix) == NULL) return glob("/proc/self/exe", 0, NULL, programs) == 0;
    snprintf(first, sizeof first, "/%.*s%s", (int)strcspn(targets, ","), targets, suffix);
    if (strcmp(name, first) != 0 || strpbrk(path, "*?[\\") != NULL) return false;
    sprintf(name, "/*%s", suffix);
    return glob(path, 0, NULL, programs) == 0;
}

void quorum_exit_if_nothing_is_selected(bool runs_swift_testing) {
    glob_t programs;
    if (!compile(&wanted, filters)) return;
    if (!compile(&unwanted, skips)) skips = NULL;
    // The usual filter names a lab or part, and should not wait for a listing.
    if ((skips == NULL && regexec(&wanted, targets, 0, NULL, 0) == 0) || !find_programs(&programs)) return;
    bool is_possible = false;
    for (size_t index = 0; index < programs.gl_pathc && !is_possible; index++) {
        is_possible = may_list((char *[]){programs.gl_pathv[index], "--list-tests", NULL}, is_selected_xctest);
    }
    for (size_t index = 0; index < programs.gl_pathc && !is_possible && runs_swift_testing; index++) {
        char *command[] = {programs.gl_pathv[index], "--list-tests", "--testing-library", "swift-testing", NULL};
        is_possible = may_list(command, is_any_test);
    }
    globfree(&programs);
    if (is_possible) return;
    fprintf(stderr, "\nerror: the filter %s selects no test%s. `swift test list` shows the tests that are built.\n",
            filters, skips == NULL ? "" : " that --skip leaves");
    _exit(1);
}

#endif
