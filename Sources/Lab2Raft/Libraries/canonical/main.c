// This program lets the tests run canonical/raft. It speaks the protocol of Sources/Docs/protocol.md, except for
// snapshots. The library keeps its default settings, unless the option --pre-vote turns that extension on.
#define _GNU_SOURCE
#include <search.h>
#include <string.h>

#include "server.h"
#include "support.h"

// A tree of servers, ordered by their handles.
static void *servers;

static int compare(const void *left, const void *right) {
    long long a = *(const long long *)left, b = *(const long long *)right;
    return (a > b) - (a < b);
}

static void discard(void *server) { server_discard(server); }

static struct server *server_for(json event, bool uses_pre_vote) {
    long long handle = json_integer(event, "handle");
    struct server **slot = tfind(&handle, &servers, compare);
    if (!json_equals(json_field(event, "event"), "start")) {
        if (slot == NULL) fail("no server has the handle %lld", handle);
        return *slot;
    }
    struct server *server = allocate(sizeof *server);
    server->handle = handle;
    server->uses_pre_vote = uses_pre_vote;
    if (slot != NULL) {
        server_discard(*slot);
        *slot = server;
    } else if (tsearch(server, &servers, compare) == NULL) {
        check(RAFT_NOMEM);
    }
    return server;
}

int main(int count, char *arguments[]) {
    bool uses_pre_vote = count == 2 && strcmp(arguments[1], "--pre-vote") == 0;
    if (count > 1 && !uses_pre_vote) fail("the only option is --pre-vote");
    static char output[1 << 16];
    setvbuf(stdout, output, _IOFBF, sizeof output);
    char *line = NULL;
    size_t capacity = 0;
    while (getline(&line, &capacity, stdin) > 0) {
        server_step(server_for(line, uses_pre_vote), line);
        if (fflush(stdout) != 0) fail("cannot write to the tests");
    }
    // Freeing everything lets a leak checker see what the steps have lost.
    tdestroy(servers, discard);
    free(line);
    return 0;
}
