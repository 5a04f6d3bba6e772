// One instance of the library, with the state machine that passes its commands to the tests.
#pragma once

#include "io.h"

struct server {
    // The first field, so that a pointer to a handle can stand for a server in comparisons.
    long long handle;
    struct raft raft;
    struct raft_fsm fsm;
    struct io io;
    bool uses_pre_vote;
    bool wants_variables;
};

// Handles an event, and prints all its effects. For `start`, only `handle` and `uses_pre_vote` may be set.
void server_step(struct server *server, json event);
// Frees the server, and prints nothing.
void server_discard(struct server *server);
