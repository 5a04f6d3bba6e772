// Keeps a status line below a program's output. A child process copies the output to the terminal, and removes the line
// before each write. So no `print` can garble the line, and it is tidied up even after a crash or Ctrl-C.
//
// Requests travel within the output, which keeps them in order: a byte that UTF-8 never uses, their kind, a text and a zero.
// Output that is not text can therefore lose bytes.

#define _GNU_SOURCE

#include "CPlatform.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { escape = 0xff, longest_text = 2000 };

static int terminal;
/// The process group that is in the foreground while the user watches.
static pid_t watched_group;
static char texts[quorum_status_end + 1][longest_text + 1];
static bool is_shown, is_within_line, has_ended;
/// Whether Swift is printing the addresses of an access conflict, which precede its message and name no line.
static bool is_within_dump;

static void write_all(int descriptor, const char *bytes, size_t length) {
    while (length > 0) {
        ssize_t count = write(descriptor, bytes, length);
        if (count < 0 && errno == EINTR) continue;
        if (count < 0) return;
        bytes += count;
        length -= (size_t)count;
    }
}

static void put(const char *text) { write_all(terminal, text, strlen(text)); }

static void hide_status(void) {
    if (is_shown) put("\r\033[K");
    is_shown = false;
}

static void show_status(void) {
    pid_t foreground = tcgetpgrp(terminal);
    if (is_shown || is_within_line || has_ended || *texts[quorum_status_text] == '\0') return;
    if (foreground > 0 && foreground != watched_group) return;
    // A line that wrapped could not be erased.
    put("\033[?7l");
    put(texts[quorum_status_text]);
    put("\033[?7h");
    is_shown = true;
}

static bool begins_with(const char *bytes, size_t length, const char *text) {
    return *text != '\0' && length >= strlen(text) && memcmp(bytes, text, strlen(text)) == 0;
}

static void pass_on(const char *bytes, size_t length) {
    for (size_t count; length > 0; bytes += count, length -= count) {
        const char *newline = memchr(bytes, '\n', length), *muted = texts[quorum_status_mute];
        count = newline == NULL ? length : (size_t)(newline - bytes) + 1;
        if (begins_with(bytes, length, "Simultaneous accesses to 0x")) is_within_dump = true;
        if (begins_with(bytes, length, "Fatal access conflict")) is_within_dump = false;
        if (is_within_dump) continue;
        if (!is_within_line && begins_with(bytes, length, muted)) {
            count = strlen(muted);
        } else {
            hide_status();
            write_all(terminal, bytes, count);
            is_within_line = newline == NULL;
        }
    }
}

static void perform(int kind) {
    if (kind == quorum_status_end) has_ended = true;
    if (kind == quorum_status_new_line || has_ended) is_within_dump = false;
    if (kind == quorum_status_text || has_ended) hide_status();
    if (kind == quorum_status_new_line && is_within_line) pass_on("\n", 1);
}

// Separates requests from output. A request can span two reads.
static void receive(const char *bytes, size_t count) {
    static enum { in_output, after_escape, in_text } state;
    static int kind;
    static size_t length;
    size_t start = 0;
    for (size_t index = 0; index < count; index++) {
        unsigned char byte = (unsigned char)bytes[index];
        if (state == in_output && byte != escape) continue;
        pass_on(bytes + start, index - start);
        start = index + 1;
        if (state == in_text) {
            texts[kind][length++] = (char)byte;
            if (byte != 0 && length < longest_text) continue;
            state = in_output;
            perform(kind);
        } else if (byte == escape) {
            state = after_escape;
        } else if (byte >= quorum_status_text && byte <= quorum_status_end) {
            state = in_text;
            kind = byte;
            length = 0;
        } else {
            state = in_output;
            start = index;
        }
    }
    pass_on(bytes + start, count - start);
    if (state == in_output) show_status();
}

// Ctrl-Z stops `swift test`, but not the tests, whose output would then run into the shell's.
static void wait_while_suspended(void) {
#if defined(__linux__) && !defined(QUORUM_PORTABLE)
    char path[32];
    snprintf(path, sizeof path, "/proc/%d/stat", (int)watched_group);
    while (tcgetpgrp(terminal) != watched_group) {
        char status[256] = "";
        int file = open(path, O_RDONLY);
        if (file < 0) return;
        bool is_suspended = read(file, status, sizeof status - 1) > 0 && strstr(status, ") T ") != NULL;
        close(file);
        if (!is_suspended) return;
        // The shell has written over the line.
        is_shown = false;
        usleep(100000);
    }
#endif
}

static _Noreturn void relay(int input) {
    signal(SIGINT, SIG_IGN);
    signal(SIGTERM, SIG_IGN);
    // `swift test` starts the tests in a background group.
    signal(SIGTTOU, SIG_IGN);
    static char bytes[1 << 16];
    for (ssize_t count; (count = read(input, bytes, sizeof bytes)) != 0;) {
        if (count < 0 && errno != EINTR) break;
        wait_while_suspended();
        if (count > 0) receive(bytes, (size_t)count);
    }
    if (has_ended || *texts[quorum_status_text] == '\0') _exit(0);
    hide_status();
    put(is_within_line ? "\nStopped at " : "Stopped at ");
    put(texts[quorum_status_text]);
    put("\n");
    put(texts[quorum_status_advice]);
    _exit(0);
}

bool quorum_start_status_line(int descriptor, pid_t group) {
    int ends[2];
    fflush(NULL);
    if (pipe(ends) != 0) return false;
    pid_t child = fork();
    if (child == 0) {
        // It keeps the old streams open, so that `swift test` waits for its last words.
        close(ends[1]);
        terminal = descriptor;
        watched_group = group;
        relay(ends[0]);
    }
    if (child > 0) {
        dup2(ends[1], STDOUT_FILENO);
        dup2(ends[1], STDERR_FILENO);
    }
    close(ends[0]);
    close(ends[1]);
    return child > 0;
}

void quorum_buffer_output_by_line(void) { setvbuf(stdout, NULL, _IOLBF, 0); }

void quorum_tell_status_line(int output, enum quorum_status_request kind, const char *text) {
    // One write of this size is never mixed with another.
    char request[longest_text + 2] = {(char)escape, (char)kind};
    size_t length = strlen(text) < longest_text ? strlen(text) : 0;
    memcpy(request + 2, text, length);
    write_all(output, request, length + 3);
}

void quorum_end_status_line(int output) {
    // Once the second request has been read, everything before the first has been written.
    for (int round = 0; round < 2; round++) {
        quorum_tell_status_line(output, quorum_status_end, "");
        for (int unread, waits = 0; waits < 20000 && ioctl(output, FIONREAD, &unread) == 0 && unread > 0; waits++) usleep(100);
    }
}
