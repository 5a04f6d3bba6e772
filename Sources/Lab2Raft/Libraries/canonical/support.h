// The adapter has no way to recover from an error, so it ends with a line on standard error.
#pragma once

#include <err.h>
#include <raft.h>
#include <stdlib.h>

#define UNUSED __attribute__((unused))

#define fail(...) errx(EXIT_FAILURE, __VA_ARGS__)

static inline void check(int status) {
    if (status != 0) fail("%s", raft_strerror(status));
}

// Returns zeroed memory, which raft_free releases.
static inline void *allocate(size_t size) {
    void *memory = raft_calloc(1, size > 0 ? size : 1);
    if (memory == NULL) check(RAFT_NOMEM);
    return memory;
}
