// Reports compare whatever has one of the paper's names with the paper, so a pre-vote has other names.
#include "messages.h"

#include "base64.h"
#include "support.h"

static const char *boolean(bool value) { return value ? "true" : "false"; }

// The third type of entry, the barrier, exists only if the application asks for one.
void entries_print(const struct raft_entry entries[], size_t count) {
    putchar('[');
    for (size_t i = 0; i < count; i++) {
        const char *key = entries[i].type == RAFT_COMMAND ? "command" : "configuration";
        printf("%s{\"term\":%llu,\"%s\":", i > 0 ? "," : "", entries[i].term, key);
        base64_print(&entries[i].buf);
        putchar('}');
    }
    putchar(']');
}

struct raft_entry *entries_read(json array, size_t *count) {
    *count = 0;
    for (json item = json_first(array); item != NULL; item = json_next(item)) ++*count;
    if (*count == 0) return NULL;
    struct raft_entry *entries = allocate(*count * sizeof *entries), *entry = entries;
    // The library expects the bytes of all entries in one allocation.
    char *batch = allocate(json_length(array)), *space = batch;
    for (json item = json_first(array); item != NULL; item = json_next(item), entry++) {
        json command = json_optional(item, "command");
        entry->term = json_integer(item, "term");
        entry->type = command != NULL ? RAFT_COMMAND : RAFT_CHANGE;
        entry->buf = base64_read(command != NULL ? command : json_field(item, "configuration"), space);
        entry->batch = batch;
        space += entry->buf.len;
    }
    return entries;
}

void message_print(const struct raft_message *message) {
    switch (message->type) {
    case RAFT_IO_REQUEST_VOTE: {
        const struct raft_request_vote *m = &message->request_vote;
        printf("{\"type\":\"%s\",\"term\":%llu,\"lastLogIndex\":%llu,\"lastLogTerm\":%llu}",
               m->pre_vote ? "PreVote" : "RequestVote", m->term, m->last_log_index, m->last_log_term);
        break;
    }
    case RAFT_IO_REQUEST_VOTE_RESULT: {
        const struct raft_request_vote_result *m = &message->request_vote_result;
        printf("{\"type\":\"%s\",\"term\":%llu,\"voteGranted\":%s}",
               m->pre_vote == raft_tribool_true ? "PreVoteResult" : "RequestVoteResult", m->term,
               boolean(m->vote_granted));
        break;
    }
    case RAFT_IO_APPEND_ENTRIES: {
        const struct raft_append_entries *m = &message->append_entries;
        printf("{\"type\":\"AppendEntries\",\"term\":%llu,\"prevLogIndex\":%llu,\"prevLogTerm\":%llu,"
               "\"leaderCommit\":%llu,\"entries\":",
               m->term, m->prev_log_index, m->prev_log_term, m->leader_commit);
        entries_print(m->entries, m->n_entries);
        putchar('}');
        break;
    }
    case RAFT_IO_APPEND_ENTRIES_RESULT: {
        const struct raft_append_entries_result *m = &message->append_entries_result;
        printf("{\"type\":\"AppendEntriesResult\",\"term\":%llu,\"success\":%s,\"rejected\":%llu,"
               "\"lastLogIndex\":%llu}",
               m->term, boolean(m->rejected == 0), m->rejected, m->last_log_index);
        break;
    }
    default:
        fail("the adapter cannot send messages of type %d", message->type);
    }
}

struct raft_message message_read(json object, raft_id sender) {
    // The library only stores the address and passes it back.
    struct raft_message message = {.server_id = sender, .server_address = ""};
    json type = json_field(object, "type");
    raft_term term = json_integer(object, "term");
    if (json_equals(type, "RequestVote") || json_equals(type, "PreVote")) {
        message.type = RAFT_IO_REQUEST_VOTE;
        message.request_vote = (struct raft_request_vote){
            .term = term,
            .candidate_id = sender,
            .last_log_index = json_integer(object, "lastLogIndex"),
            .last_log_term = json_integer(object, "lastLogTerm"),
            .pre_vote = json_equals(type, "PreVote"),
        };
    } else if (json_equals(type, "RequestVoteResult") || json_equals(type, "PreVoteResult")) {
        message.type = RAFT_IO_REQUEST_VOTE_RESULT;
        message.request_vote_result = (struct raft_request_vote_result){
            .term = term,
            .vote_granted = json_boolean(object, "voteGranted"),
            .pre_vote = TO_RAFT_TRIBOOL(json_equals(type, "PreVoteResult")),
        };
    } else if (json_equals(type, "AppendEntries")) {
        size_t count;
        struct raft_entry *entries = entries_read(json_field(object, "entries"), &count);
        message.type = RAFT_IO_APPEND_ENTRIES;
        message.append_entries = (struct raft_append_entries){
            .term = term,
            .prev_log_index = json_integer(object, "prevLogIndex"),
            .prev_log_term = json_integer(object, "prevLogTerm"),
            .leader_commit = json_integer(object, "leaderCommit"),
            .entries = entries,
            .n_entries = (unsigned)count,
        };
    } else {
        message.type = RAFT_IO_APPEND_ENTRIES_RESULT;
        message.append_entries_result = (struct raft_append_entries_result){
            .term = term,
            .rejected = json_integer(object, "rejected"),
            .last_log_index = json_integer(object, "lastLogIndex"),
        };
    }
    return message;
}
