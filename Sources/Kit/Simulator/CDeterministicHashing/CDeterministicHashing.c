// Swift draws a new hash seed for every process, and with it a new order for every Dictionary and Set. A run of the
// simulation must not depend on that. The Swift runtime reads SWIFT_DETERMINISTIC_HASHING before the first line of
// Swift runs, so this file sets the variable and starts the same program again.

#include "CDeterministicHashing.h"

#include <CPlatform.h>
#include <dlfcn.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *const variable = "SWIFT_DETERMINISTIC_HASHING";

bool quorum_hashing_is_deterministic(void) {
    const char *value = getenv(variable);
    return value != NULL && strcmp(value, "1") == 0;
}

static bool is_being_debugged(void) {
#if defined(QUORUM_PORTABLE)
    return false;
#else
    FILE *status = fopen("/proc/self/status", "r");
    if (status == NULL) return false;
    int tracer = 0;
    for (char line[256]; fgets(line, sizeof line, status) != NULL;) sscanf(line, "TracerPid: %d", &tracer);
    fclose(status);
    return tracer != 0;
#endif
}

// Does what the runtime would have done with the variable. Its parameters are not documented, so a restart is preferred.
static bool fix_hashing_in_place(void) {
    struct Parameters {
        uint64_t seed0, seed1;
        bool is_deterministic;
    } *parameters = dlsym(dlopen(NULL, RTLD_NOW), "_swift_stdlib_Hashing_parameters");
    if (parameters == NULL || setenv(variable, "1", 1) != 0) return false;
    *parameters = (struct Parameters){.is_deterministic = true};
    return true;
}

// glibc and macOS hand a constructor the same arguments as main.
__attribute__((constructor)) static void restart_with_deterministic_hashing(int argc, char **argv) {
    if (argc < 1 || quorum_hashing_is_deterministic()) return;
    // Xcode would lose its connection to the tests.
    if (getenv("XCTestSessionIdentifier") != NULL || getenv("XCTestConfigurationFilePath") != NULL) return;
    // LLDB would stop at the restart.
    if (is_being_debugged() && fix_hashing_in_place()) return;
    char *program = quorum_copy_program_path(argv[0]);
    if (program != NULL && setenv(variable, "1", 1) == 0) execv(program, argv);
    // The program could not be restarted. Without the variable, the run says so.
    unsetenv(variable);
    free(program);
}
