// Swift draws a new hash seed for every process, and with it a new order for every Dictionary and Set. A run of the
// simulation must not depend on that. The Swift runtime reads SWIFT_DETERMINISTIC_HASHING before the first line of
// Swift runs, so the only way to set it from inside is to set it and start the same program again.

#include "CDeterministicHashing.h"

#include <CPlatform.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *const variable = "SWIFT_DETERMINISTIC_HASHING";

bool quorum_hashing_is_deterministic(void) {
    const char *value = getenv(variable);
    return value != NULL && strcmp(value, "1") == 0;
}

// glibc and macOS hand a constructor the same arguments as main.
__attribute__((constructor)) static void restart_with_deterministic_hashing(int argc, char **argv) {
    if (argc < 1 || quorum_hashing_is_deterministic()) return;
    // Xcode would lose its connection to the tests.
    if (getenv("XCTestSessionIdentifier") != NULL || getenv("XCTestConfigurationFilePath") != NULL) return;
    char *program = quorum_copy_program_path(argv[0]);
    if (program != NULL && setenv(variable, "1", 1) == 0) execv(program, argv);
    // The program could not be restarted. Without the variable, the run says so.
    unsetenv(variable);
    free(program);
}
