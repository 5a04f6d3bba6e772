#include "server.h"

#include <limits.h>
#include <string.h>

#include "base64.h"
#include "messages.h"
#include "support.h"

// The library passes neither the index nor the term, and has no function that returns an entry's term.
static int apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result) {
    struct raft *raft = fsm->data;
    const struct raft_log *log = &raft->log;
    raft_index index = raft_last_applied(raft) + 1;
    raft_term term = log->entries[(log->front + index - log->offset - 1) % log->size].term;
    printf("{\"effect\":\"apply\",\"index\":%llu,\"term\":%llu,\"command\":", index, term);
    base64_print(command);
    puts("}");
    *result = NULL;
    return 0;
}

// Forwards the library's decisions, which it writes as "reason -> action". The rest has lines for every message.
static void trace(UNUSED struct raft_tracer *tracer, UNUSED const char *file, UNUSED int line, const char *text) {
    if (strstr(text, " -> ") == NULL) return;
    printf("{\"effect\":\"log\",\"text\":");
    json_print_string(text);
    puts("}");
}

static struct raft_tracer tracer = {.enabled = true, .emit = trace};

static void bootstrap(struct raft *raft, long long servers) {
    struct raft_configuration configuration;
    raft_configuration_init(&configuration);
    for (long long id = 0; id < servers; id++) {
        char address[24];
        snprintf(address, sizeof address, "S%lld", id);
        check(raft_configuration_add(&configuration, library_id(id), address, RAFT_VOTER));
    }
    check(raft_bootstrap(raft, &configuration));
    raft_configuration_close(&configuration);
}

static void start(struct server *server, json event) {
    if (json_integer(event, "version") != 1) fail("the adapter speaks only version 1 of the protocol");
    struct raft *raft = &server->raft;
    server->wants_variables = json_boolean(event, "wantsVariables");
    server->fsm = (struct raft_fsm){.version = 1, .data = raft, .apply = apply};
    io_init(&server->io);
    check(raft_init(raft, &server->io.methods, &server->fsm, library_id(json_integer(event, "id")), ""));
    raft->tracer = &tracer;
    raft_set_pre_vote(raft, server->uses_pre_vote);
    // Snapshots are left out: the library decides when to take one, whereas in the tests the service decides.
    raft_set_snapshot_threshold(raft, UINT_MAX);
    if (json_optional(event, "state") == NULL) bootstrap(raft, json_integer(event, "servers"));
    check(raft_start(raft));
}

static void forget(struct raft_apply *request, UNUSED int status, UNUSED void *result) { raft_free(request); }

static void submit(struct raft *raft, json command) {
    struct raft_buffer bytes = base64_read(command, allocate(json_length(command)));
    struct raft_apply *request = allocate(sizeof *request);
    int status = raft_apply(raft, request, &bytes, 1, forget);
    if (status == RAFT_NOTLEADER) {
        raft_free(request);
        raft_free(bytes.base);
        return;
    }
    check(status);
    printf("{\"effect\":\"accept\",\"index\":%llu}\n", request->index);
}

static const char *role(struct raft *raft) {
    switch (raft_state(raft)) {
    case RAFT_FOLLOWER: return "follower";
    case RAFT_CANDIDATE: return raft->candidate_state.in_pre_vote ? "preCandidate" : "candidate";
    case RAFT_LEADER: return "leader";
    default: fail("S%lld has shut itself down, as it does if a committed entry conflicts", test_id(raft->id));
    }
}

static void print_variables(const struct raft *raft) {
    const struct raft_progress *progress = raft->leader_state.progress;
    printf(",\"variables\":{\"nextIndex\":[");
    for (unsigned i = 0; i < raft->configuration.n; i++) printf("%s%llu", i > 0 ? "," : "", progress[i].next_index);
    printf("],\"matchIndex\":[");
    for (unsigned i = 0; i < raft->configuration.n; i++) printf("%s%llu", i > 0 ? "," : "", progress[i].match_index);
    printf("]}");
}

static void done(struct server *server) {
    struct raft *raft = &server->raft;
    printf("{\"effect\":\"done\",\"role\":\"%s\",\"term\":%llu,\"commitIndex\":%llu", role(raft), raft->current_term,
           raft->commit_index);
    printf(",\"handle\":%lld", server->handle);
    if (raft->voted_for != 0) printf(",\"votedFor\":%lld", test_id(raft->voted_for));
    if (server->wants_variables && raft_state(raft) == RAFT_LEADER) print_variables(raft);
    puts("}");
}

void server_step(struct server *server, json event) {
    json kind = json_field(event, "event");
    io_begin_step(&server->io, event);
    if (json_equals(kind, "start")) start(server, event);
    else if (json_equals(kind, "timer")) io_handle_timer(&server->io);
    else if (json_equals(kind, "message")) io_handle_message(&server->io);
    else if (json_equals(kind, "saved")) io_handle_saved(&server->io);
    else if (json_equals(kind, "command")) submit(&server->raft, json_field(event, "command"));
    else if (json_equals(kind, "snapshot")) fail("this adapter has no snapshots, so it cannot run MIT3D");
    else fail("unexpected event %.*s", (int)json_length(kind), kind);
    io_end_step(&server->io);
    done(server);
}

void server_discard(struct server *server) {
    server->raft.tracer = NULL;
    raft_close(&server->raft, NULL);
    raft_free(server);
}
