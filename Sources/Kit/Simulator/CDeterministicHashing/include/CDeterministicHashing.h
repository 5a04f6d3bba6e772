#ifndef C_DETERMINISTIC_HASHING_H
#define C_DETERMINISTIC_HASHING_H

#include <stdbool.h>

/// Whether this process hashes with a fixed seed, so that a Dictionary or a Set has the same order in every process.
/// False only if SWIFT_DETERMINISTIC_HASHING=1 was not set and the program could not restart itself with it.
bool quorum_hashing_is_deterministic(void);

#endif
