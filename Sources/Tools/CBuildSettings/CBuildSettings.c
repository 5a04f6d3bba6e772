// Values that Package.swift hands to the launcher. Swift's own compilation conditions cannot carry a value.

#include "CBuildSettings.h"

const char *quorum_built_solution(void) {
    // A list of bytes, which needs no quoting under any build system.
    static const unsigned char solution[] = {QUORUM_SOLUTION};
    return (const char *)solution;
}
