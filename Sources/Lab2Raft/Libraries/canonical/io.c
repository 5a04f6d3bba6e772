#include "io.h"

#include <string.h>

#include "messages.h"
#include "support.h"

struct pending {
    struct pending *next;
    struct raft_io_send *send;
    struct raft_io_append *append;
    // A follower answers a request only once its entries are saved.
    struct request request;
};

static void push(struct pending **queue, struct pending operation) {
    while (*queue != NULL) queue = &(*queue)->next;
    *queue = allocate(sizeof operation);
    **queue = operation;
}

static struct pending pop(struct pending **queue) {
    struct pending operation = **queue;
    raft_free(*queue);
    *queue = operation.next;
    return operation;
}

// Disk

static void save(struct io *io, bool in_background) {
    printf("{\"effect\":\"save\",\"state\":{\"term\":%llu,\"vote\":%llu}", io->term, io->vote);
    if (in_background) printf(",\"id\":%lld", ++io->saves_begun);
    puts("}");
}

static void report_append(struct io *io, const struct raft_entry entries[], size_t count) {
    printf("{\"effect\":\"append\",\"index\":%llu,\"entries\":", io->last_index + 1);
    entries_print(entries, count);
    puts("}");
    io->last_index += count;
}

static int set_term(struct raft_io *methods, raft_term term) {
    struct io *io = methods->impl;
    io->term = term;
    io->vote = 0;
    save(io, false);
    return 0;
}

static int set_vote(struct raft_io *methods, raft_id vote) {
    struct io *io = methods->impl;
    io->vote = vote;
    save(io, false);
    return 0;
}

// The library leaves the padding of an encoded configuration uninitialized, so runs would not repeat.
static void clear_padding(struct raft_buffer *encoded, const struct raft_configuration *configuration) {
    // A version and a count, and for each server its ID, its address with a final zero, and its role.
    size_t used = 1 + 8;
    for (unsigned i = 0; i < configuration->n; i++) used += 8 + strlen(configuration->servers[i].address) + 1 + 1;
    memset((char *)encoded->base + used, 0, encoded->len - used);
}

// Like the library's own I/O, this begins the log with the configuration, in term 1.
static int bootstrap(struct raft_io *methods, const struct raft_configuration *configuration) {
    struct io *io = methods->impl;
    check(raft_configuration_encode(configuration, &io->first_entry));
    clear_padding(&io->first_entry, configuration);
    report_append(io, &(struct raft_entry){.term = 1, .type = RAFT_CHANGE, .buf = io->first_entry}, 1);
    return set_term(methods, 1);
}

static int load(struct raft_io *methods, raft_term *term, raft_id *vote, struct raft_snapshot **snapshot,
                raft_index *first_index, struct raft_entry *entries[], size_t *count) {
    struct io *io = methods->impl;
    json state = json_optional(io->event, "state");
    if (state != NULL) {
        io->term = json_integer(state, "term");
        io->vote = json_integer(state, "vote");
        *entries = entries_read(json_field(io->event, "entries"), count);
        io->last_index = *count;
    } else {
        *entries = allocate(sizeof **entries);
        **entries = (struct raft_entry){1, RAFT_CHANGE, io->first_entry, io->first_entry.base};
        *count = 1;
    }
    *term = io->term;
    *vote = io->vote;
    *snapshot = NULL;
    *first_index = 1;
    return 0;
}

static int append(struct raft_io *methods, struct raft_io_append *operation, const struct raft_entry entries[],
                  unsigned count, raft_io_append_cb callback) {
    struct io *io = methods->impl;
    report_append(io, entries, count);
    save(io, true);
    operation->cb = callback;
    push(&io->appends, (struct pending){.append = operation, .request = io->request});
    return 0;
}

// An append always follows, and saves this change too.
static int truncate_log(struct raft_io *methods, raft_index index) {
    struct io *io = methods->impl;
    printf("{\"effect\":\"truncate\",\"index\":%llu}\n", index);
    io->last_index = index - 1;
    return 0;
}

// Saves finish in order, so the event's ID is not needed.
void io_handle_saved(struct io *io) {
    if (io->appends == NULL) fail("a save has finished that was never begun");
    struct pending oldest = pop(&io->appends);
    io->request = oldest.request;
    oldest.append->cb(oldest.append, 0);
}

// Network

static int send_message(struct raft_io *methods, struct raft_io_send *operation, const struct raft_message *message,
                        raft_io_send_cb callback) {
    struct io *io = methods->impl;
    bool is_result = message->type == RAFT_IO_REQUEST_VOTE_RESULT || message->type == RAFT_IO_APPEND_ENTRIES_RESULT;
    printf("{\"effect\":\"send\",\"to\":%lld,", test_id(message->server_id));
    // After a save, the library answers its current leader, which need not be the server that asked.
    if (is_result && message->server_id == io->request.from) printf("\"inReplyTo\":%lld,", io->request.id);
    printf("\"message\":");
    message_print(message);
    puts("}");
    // The callback frees memory that the caller still uses, so it must wait.
    operation->cb = callback;
    push(&io->sends, (struct pending){.send = operation});
    return 0;
}

void io_handle_message(struct io *io) {
    raft_id sender = library_id(json_integer(io->event, "from"));
    if (json_optional(io->event, "id") != NULL) io->request = (struct request){sender, json_integer(io->event, "id")};
    struct raft_message message = message_read(json_field(io->event, "message"), sender);
    io->receive(&io->methods, &message);
}

// Time and randomness

static void set_timer(struct io *io) {
    printf("{\"effect\":\"timer\",\"name\":\"tick\",\"after\":%u}\n", io->tick_milliseconds);
}

void io_handle_timer(struct io *io) {
    io->tick(&io->methods);
    set_timer(io);
}

static raft_time now(struct raft_io *methods) {
    struct io *io = methods->impl;
    return json_integer(io->event, "time");
}

// A linear congruential generator, because a step may draw more than once.
static int draw(struct raft_io *methods, int min, int max) {
    struct io *io = methods->impl;
    io->random = io->random * 6364136223846793005ULL + 1442695040888963407ULL;
    return min + (int)(io->random >> 33) % (max - min);
}

// Life cycle

static int init(UNUSED struct raft_io *methods, UNUSED raft_id id, UNUSED const char *address) { return 0; }

static int start(struct raft_io *methods, unsigned milliseconds, raft_io_tick_cb tick, raft_io_recv_cb receive) {
    struct io *io = methods->impl;
    io->tick_milliseconds = milliseconds;
    io->tick = tick;
    io->receive = receive;
    set_timer(io);
    return 0;
}

// The library has already stopped, so these callbacks only release memory.
static void close_io(struct raft_io *methods, raft_io_close_cb callback) {
    struct io *io = methods->impl;
    while (io->appends != NULL) io_handle_saved(io);
    callback(methods);
}

void io_init(struct io *io) {
    io->methods = (struct raft_io){
        .version = 1, .impl = io, .init = init, .start = start, .close = close_io,
        .bootstrap = bootstrap, .load = load, .set_term = set_term, .set_vote = set_vote,
        .append = append, .truncate = truncate_log, .send = send_message, .time = now, .random = draw,
    };
}

void io_begin_step(struct io *io, json event) {
    io->event = event;
    io->random = json_integer(event, "seed");
    io->request = (struct request){0};
}

void io_end_step(struct io *io) {
    while (io->sends != NULL) {
        struct raft_io_send *operation = pop(&io->sends).send;
        operation->cb(operation, 0);
    }
}
