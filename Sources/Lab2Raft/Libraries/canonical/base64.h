// Converts between bytes and JSON strings in base64.
#pragma once

#include <raft.h>

#include "json.h"

void base64_print(const struct raft_buffer *bytes);
// `space` needs room for json_length(string) bytes.
struct raft_buffer base64_read(json string, void *space);
