// `swift test` succeeds without a word if a student's own tests are in a folder that no target builds. That includes
// the right folder, Tests/<Lab>Tests, while SwiftPM has cached the manifest without it. This file makes it fail. The
// manifest cannot, because it does not run.

#define _GNU_SOURCE

#include "CTestRunner.h"

#if defined(__linux__) && !defined(QUORUM_PORTABLE)

#include <ftw.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <utime.h>

// Package.swift defines these as bytes: its folder, and the targets of the own tests that it saw, such as
// OwnLab2RaftTests, separated by commas.
static const char root[] = {QUORUM_ROOT};
static const char known[] = {QUORUM_OWN_TARGETS};

static const char remedy[] = "run: swift package purge-cache";

static bool ends_with(const char *text, const char *end) {
    return strlen(text) >= strlen(end) && strcmp(text + strlen(text) - strlen(end), end) == 0;
}

static bool is_lab(const char *name, size_t length) {
    char path[PATH_MAX];
    snprintf(path, sizeof path, "Sources/%.*s/lab.json", (int)length, name);
    return access(path, F_OK) == 0;
}

static int is_swift(const char *path, const struct stat *status, int kind) {
    (void)status;
    return kind == FTW_F && ends_with(path, ".swift");
}

static bool holds_swift(const char *path) { return ftw(path, is_swift, 8) == 1; }

// Calls `check` with each path that matches. Returns whether all of them are in order.
static bool check_each(const char *pattern, bool (*check)(const char *path)) {
    glob_t found;
    if (glob(pattern, 0, NULL, &found) != 0) return true;
    bool is_in_order = true;
    for (size_t index = 0; index < found.gl_pathc; index++) is_in_order &= check(found.gl_pathv[index]);
    globfree(&found);
    return is_in_order;
}

static int is_hidden_test(const char *path, const struct stat *status, int kind) {
    FILE *file = is_swift(path, status, kind) ? fopen(path, "r") : NULL;
    if (file == NULL) return 0;
    char line[256];
    bool is_hidden = false;
    while (!is_hidden && fgets(line, sizeof line, file) != NULL) is_hidden = strstr(line, "import LabHarness") != NULL;
    fclose(file);
    return is_hidden;
}

// An instructor may keep hidden tests and other Swift files in Tests, so those get only a warning.
static bool report_stray(const char *path) {
    if (!holds_swift(path)) return true;
    bool is_error = strcasestr(strrchr(path, '/'), "test") != NULL && ftw(path, is_hidden_test, 8) != 1;
    fprintf(stderr,
            "%s: %s is not built. Your own tests belong in a folder named after the lab, such as Tests/Lab2RaftTests "
            "for Labs/Lab2Raft. Move them there, and %s\n",
            is_error ? "error" : "warning", path, remedy);
    return !is_error;
}

// Graders are not compiled again when the solution changes, so a test among them would keep a type's old layout.
// A new date makes the next build compile it.
static bool check_grader(const char *path) {
    FILE *file = fopen(path, "r");
    if (file == NULL) return true;
    char line[256], module[128];
    bool is_testable = false;
    while (!is_testable && fgets(line, sizeof line, file) != NULL) {
        is_testable = sscanf(line, " @testable import %127[A-Za-z0-9]", module) == 1 && is_lab(module, strlen(module));
    }
    fclose(file);
    if (!is_testable) return true;
    utime(path, NULL);
    fprintf(stderr,
            "warning: %s is among the graders, where it slows every build and can miss a change of your code. "
            "Move it to Tests/%sTests, and %s\n",
            path, module, remedy);
    return true;
}

static bool check_entry_of_tests(const char *path) {
    const char *name = path + strlen("Tests/");
    if (is_lab(name, strlen(name))) {
        char pattern[PATH_MAX];
        snprintf(pattern, sizeof pattern, "%s/*[Tt]est*", path);
        bool is_in_order = check_each(pattern, report_stray);
        snprintf(pattern, sizeof pattern, "%s/[0-9]*/*.swift", path);
        return check_each(pattern, check_grader) && is_in_order;
    }
    static const char *const kits[] = {"Hidden", "Kit", "Project", "Puzzles"};
    for (size_t index = 0; index < sizeof kits / sizeof *kits; index++) {
        if (strcmp(name, kits[index]) == 0) return true;
    }
    if (!ends_with(name, "Tests") || !is_lab(name, strlen(name) - strlen("Tests"))) return report_stray(path);
    if (strstr(known, name) != NULL || !holds_swift(path)) return true;
    fprintf(stderr, "error: SwiftPM has not noticed the new folder %s. To build it, %s\n", path, remedy);
    return false;
}

// It runs before `quorum_silence_empty_run` gives the process another parent.
__attribute__((constructor(200))) static void check_places_of_tests(void) {
    if (!quorum_is_child_of_swift_test()) return;
    char *start = getcwd(NULL, 0);
    if (start != NULL && chdir(root) == 0) {
        if (!check_each("Tests/*", check_entry_of_tests) || chdir(start) != 0) _exit(1);
    }
    free(start);
}

#endif
