// `swift test --filter Lab3A` succeeds without running anything if LAB_ONLY left that part out. This file makes it
// fail. SwiftPM does not pass the filter on: it asks the test program for its tests, and filters them itself. So when
// the program is asked, it reads the filter from the command line of its parent. It also rejects `--filter lab3a`,
// which matches nothing either.

#include "CTestRunner.h"

#if defined(__linux__) && !defined(QUORUM_PORTABLE)

#include <ctype.h>
#include <regex.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

// Package.swift defines QUORUM_UNBUILT_TARGETS as the bytes of the names of the graders that it left out, such as
// Lab3ATests, separated by commas.
static const char unbuilt[] = {QUORUM_UNBUILT_TARGETS};
static const char built[] = {QUORUM_TEST_TARGETS};
static const char own[] = {QUORUM_OWN_TARGETS};

// The piece of a filter that names labs or parts, such as Lab3, MIT2A, Lab7[AB], Lab(2A|3B) or Lab2ATests.
static const char mention_pattern[] = "(Lab|MIT)([[:alnum:]]|\\[[[:alnum:]-]+]|\\([[:alnum:]|]+\\))+";

// A suggested command keeps these options, because other values would compile the kit again.
static char *build_system;
static char *scratch_path;

static bool starts_with(const char *text, const char *start) { return strncmp(text, start, strlen(start)) == 0; }

// Lab[0-9] means whichever labs are built. So does MIT[0-9], provided that one of the 6.5840 track is.
static bool means_built_labs(const char *mention) {
    if (starts_with(mention, "Lab[0-9]")) return true;
    return (starts_with(mention, "MIT[0-9]") || strcmp(mention, "MIT") == 0) && strstr(built, "MIT") != NULL;
}

// Prints a name and its value, if it has one, quoted for a shell.
static void print_quoted(const char *name, char separator, const char *value) {
    if (value == NULL || *value == '\0') return;
    const char *quote = strpbrk(value, " \t\n'\"\\$`!&|;<>()[]{}*?#~") == NULL ? "" : "'";
    fprintf(stderr, "%s%c%s", name, separator, quote);
    for (; *value != '\0'; value++) fprintf(stderr, "%c%s", *value, *value == '\'' ? "\\''" : "");
    fprintf(stderr, "%s ", quote);
}

// Keeps a variable of the user's command in the one that is suggested.
static void print_setting(const char *name) { print_quoted(name, '=', getenv(name)); }

// Completes the suggested command.
static void exit_suggesting(const char *filter, int length) {
    print_setting("LAB_PROGRAM");
    print_setting("LAB_PORTABLE");
    print_setting("LAB_PROFILE");
    print_setting("LAB_COURSE");
    fputs("swift test ", stderr);
    print_quoted("--build-system", ' ', build_system);
    print_quoted("--scratch-path", ' ', scratch_path);
    fprintf(stderr, "--filter %.*s\n", length, filter);
    _exit(1);
}

static void exit_if_unbuilt(const char *mention) {
    regex_t pattern;
    if (means_built_labs(mention) || regcomp(&pattern, mention, REG_EXTENDED) != 0) return;
    regmatch_t match;
    if (regexec(&pattern, unbuilt, 1, &match, 0) == 0) {
        const char *part = unbuilt + match.rm_so;
        int part_length = (int)(strstr(part, "Tests") - part);
        int lab_length = (int)strcspn(part, "0123456789");
        lab_length += (int)strspn(part + lab_length, "0123456789");
        const char *program = getenv("LAB_PROGRAM");
        if (program != NULL && *program != '\0' && !starts_with(part, "Lab2") && !starts_with(part, "Lab3") &&
            !starts_with(part, "MIT3")) {
            fprintf(stderr, "\nerror: a program can solve only Lab2, Lab3 and MIT3. Unset LAB_PROGRAM to test %.*s.\n",
                    part_length, part);
            _exit(1);
        }
        const char *only = getenv("LAB_ONLY");
        if (only == NULL) only = "";
        fprintf(stderr, "\nerror: the filter names %.*s, which was not built. Set LAB_ONLY=%s%s%.*s to build it.\n",
                part_length, part, only, *only == '\0' ? "" : ",", lab_length, part);
        print_setting("LAB_STEP");
        print_setting("LAB_SOLUTION");
        fprintf(stderr, "LAB_ONLY=%s%s%.*s ", only, *only == '\0' ? "" : ",", lab_length, part);
        exit_suggesting(part, part_length);
    }
    regfree(&pattern);
}

// The filter Lab2RaftTests names a student's own tests, whose target is OwnLab2RaftTests.
static void exit_if_own_and_unbuilt(const char *mention) {
    char target[256];
    snprintf(target, sizeof target, "Own%s", mention);
    if (strstr(mention, "Tests") == NULL || strstr(own, target) == NULL || strstr(built, target) != NULL) return;
    int lab_length = 3 + (int)strspn(mention + 3, "0123456789");
    fprintf(stderr, "\nerror: Tests/%s was not built, because it needs that lab's code in Labs. Run:\n", mention);
    fprintf(stderr, "LAB_SOLUTION= LAB_ONLY=%.*s ", lab_length, mention);
    exit_suggesting(mention, (int)strlen(mention));
}

// A word such as lab2a or Mit3 means a lab or part, unless a target of hidden tests is spelled that way.
static void exit_if_wrong_case(const char *word) {
    bool is_lab = strncasecmp(word, "Lab", 3) == 0;
    if ((!is_lab && strncasecmp(word, "MIT", 3) != 0) || !isdigit((unsigned char)word[3])) return;
    char name[8];
    if (snprintf(name, sizeof name, "%s%s", is_lab ? "Lab" : "MIT", word + 3) >= (int)sizeof name) return;
    for (char *letter = name + 3; *letter != '\0'; letter++) *letter = (char)toupper((unsigned char)*letter);
    if (strcmp(name, word) == 0 || strstr(built, word) != NULL) return;
    exit_if_unbuilt(name);
    if (strstr(built, name) == NULL) return;
    fprintf(stderr, "\nerror: %s matches no test, because a filter is case-sensitive. Run:\n", word);
    print_setting("LAB_STEP");
    print_setting("LAB_SOLUTION");
    print_setting("LAB_ONLY");
    exit_suggesting(name, (int)strlen(name));
}

static void check_case(const char *filter) {
    // This flag makes a regular expression ignore case.
    char *words = strstr(filter, "(?i") == NULL ? strdup(filter) : NULL;
    for (char *rest = words; rest != NULL;) exit_if_wrong_case(strsep(&rest, "=^$|()[./"));
    free(words);
}

static void check_filter(const char *filter) {
    check_case(filter);
    if (strcmp(filter, "MIT") == 0) exit_if_unbuilt(filter);
    regex_t pattern;
    if (regcomp(&pattern, mention_pattern, REG_EXTENDED) != 0) return;
    for (regmatch_t match; regexec(&pattern, filter, 1, &match, 0) == 0; filter += match.rm_eo) {
        char *mention = strndup(filter + match.rm_so, (size_t)(match.rm_eo - match.rm_so));
        if (mention == NULL) break;
        exit_if_unbuilt(mention);
        exit_if_own_and_unbuilt(mention);
        free(mention);
    }
    regfree(&pattern);
}

static void keep_build_system(const char *name) { build_system = strdup(name); }
static void keep_scratch_path(const char *path) { scratch_path = strdup(path); }

// Passes on each value of an option in a command line, whether it follows "=" or is the next word.
static void for_each_value(FILE *file, const char *option, void (*use)(const char *value)) {
    rewind(file);
    char *argument = NULL;
    size_t capacity = 0;
    while (getdelim(&argument, &capacity, '\0', file) > 0) {
        if (starts_with(argument, option) && argument[strlen(option)] == '=') {
            use(argument + strlen(option) + 1);
        } else if (strcmp(argument, option) == 0 && getdelim(&argument, &capacity, '\0', file) > 0) {
            use(argument);
        }
    }
    free(argument);
}

static bool has_flag(FILE *file, const char *flag) {
    rewind(file);
    char *argument = NULL;
    size_t capacity = 0;
    bool is_found = false;
    while (!is_found && getdelim(&argument, &capacity, '\0', file) > 0) is_found = strcmp(argument, flag) == 0;
    free(argument);
    return is_found;
}

__attribute__((constructor)) static void check_filters_of_swift_test(int argc, char **argv) {
    if (argc != 2 || strcmp(argv[1], "--dump-tests-json") != 0) return;
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/cmdline", (int)getppid());
    FILE *file = fopen(path, "r");
    if (file == NULL) return;
    for_each_value(file, "--build-system", keep_build_system);
    for_each_value(file, "--scratch-path", keep_scratch_path);
    for_each_value(file, "--filter", check_filter);
    for_each_value(file, "--filter", quorum_note_filter);
    for_each_value(file, "--skip", quorum_note_skip);
    quorum_exit_if_nothing_is_selected(!has_flag(file, "--disable-swift-testing"));
    fclose(file);
}

#endif
