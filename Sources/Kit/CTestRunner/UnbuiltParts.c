// `swift test --filter Lab3A` succeeds without running anything if LAB_ONLY left that part out. This file makes it
// fail. SwiftPM does not pass the filter on: it asks the test program for its tests, and filters them itself. So when
// the program is asked, it reads the filter from the command line of its parent.

#if defined(__linux__) && !defined(QUORUM_PORTABLE)

#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

// Package.swift defines QUORUM_UNBUILT_TARGETS as the bytes of the names of the graders that it left out, such as
// Lab3ATests, separated by commas.
static const char unbuilt[] = {QUORUM_UNBUILT_TARGETS};

// The piece of a filter that names labs or parts, such as Lab3, Lab7[AB], Lab(2A|3B) or Lab2ATests.
static const char mention_pattern[] = "Lab([[:alnum:]]|\\[[[:alnum:]-]+]|\\([[:alnum:]|]+\\))+";
// This stands for whichever labs are built, and names none of them.
static const char any_lab[] = "Lab[0-9]";

static void exit_if_unbuilt(const char *mention) {
    regex_t pattern;
    if (strncmp(mention, any_lab, strlen(any_lab)) == 0 || regcomp(&pattern, mention, REG_EXTENDED) != 0) return;
    regmatch_t match;
    if (regexec(&pattern, unbuilt, 1, &match, 0) == 0) {
        const char *part = unbuilt + match.rm_so;
        int part_length = (int)(strstr(part, "Tests") - part);
        int lab_length = (int)strlen("Lab") + (int)strspn(part + strlen("Lab"), "0123456789");
        const char *only = getenv("LAB_ONLY");
        if (only == NULL) only = "";
        fprintf(stderr, "\nerror: the filter names %.*s, which was not built. Set LAB_ONLY=%s%s%.*s to build it.\n",
                part_length, part, only, *only == '\0' ? "" : ",", lab_length, part);
        _exit(1);
    }
    regfree(&pattern);
}

static void check_filter(const char *filter) {
    regex_t pattern;
    if (regcomp(&pattern, mention_pattern, REG_EXTENDED) != 0) return;
    for (regmatch_t match; regexec(&pattern, filter, 1, &match, 0) == 0; filter += match.rm_eo) {
        char *mention = strndup(filter + match.rm_so, (size_t)(match.rm_eo - match.rm_so));
        if (mention != NULL) exit_if_unbuilt(mention);
        free(mention);
    }
    regfree(&pattern);
}

__attribute__((constructor)) static void check_filters_of_swift_test(int argc, char **argv) {
    if (argc != 2 || strcmp(argv[1], "--dump-tests-json") != 0) return;
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/cmdline", (int)getppid());
    FILE *file = fopen(path, "r");
    if (file == NULL) return;
    char *argument = NULL;
    size_t capacity = 0;
    while (getdelim(&argument, &capacity, '\0', file) > 0) {
        if (strncmp(argument, "--filter=", strlen("--filter=")) == 0) {
            check_filter(argument);
        } else if (strcmp(argument, "--filter") == 0 && getdelim(&argument, &capacity, '\0', file) > 0) {
            check_filter(argument);
        }
    }
    free(argument);
    fclose(file);
}

#endif
