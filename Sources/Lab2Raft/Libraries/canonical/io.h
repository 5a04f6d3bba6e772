// The library's disk, network, clock and randomness. It turns events into callbacks, and calls into effects.
#pragma once

#include <raft.h>

#include "json.h"

// A message that awaits a reply. `from` is 0 if there is none.
struct request {
    raft_id from;
    long long id;
};

struct io {
    struct raft_io methods;
    unsigned tick_milliseconds;
    raft_io_tick_cb tick;
    raft_io_recv_cb receive;

    // What the library has written. A bootstrap leaves its configuration in `first_entry` until the load.
    raft_term term;
    raft_id vote;
    raft_index last_index;
    struct raft_buffer first_entry;

    // Operations whose callbacks are due, oldest first.
    struct pending *appends, *sends;
    long long saves_begun;

    // These belong to the current step.
    json event;
    unsigned long long random;
    struct request request;
};

// `io` must be zeroed.
void io_init(struct io *io);

// Every step lies between these two.
void io_begin_step(struct io *io, json event);
void io_end_step(struct io *io);

void io_handle_timer(struct io *io);
void io_handle_message(struct io *io);
void io_handle_saved(struct io *io);
