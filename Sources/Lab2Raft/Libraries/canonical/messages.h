// Converts the library's entries and messages to JSON on standard output, and back.
#pragma once

#include <raft.h>

#include "json.h"

void entries_print(const struct raft_entry entries[], size_t count);
// The library frees the result, which is NULL for an empty array.
struct raft_entry *entries_read(json array, size_t *count);

void message_print(const struct raft_message *message);
struct raft_message message_read(json object, raft_id sender);

// The tests count servers from 0, which the library reserves for "none".
static inline raft_id library_id(long long id) { return (raft_id)id + 1; }
static inline long long test_id(raft_id id) { return (long long)id - 1; }
