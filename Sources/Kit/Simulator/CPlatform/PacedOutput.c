// SwiftPM reads a test's output in chunks of 4,096 bytes, and drops each chunk that is not valid UTF-8. A character is
// never split between two chunks if it is part of a shorter write to an empty pipe.

#define _GNU_SOURCE

#include "CPlatform.h"

#include <stdio.h>

#ifdef __GLIBC__

#include <errno.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

// Gives up after two seconds, and then does not wait again until the reader has caught up.
static void wait_for_empty_pipe(void) {
    static int waits;
    for (int unread; ioctl(STDOUT_FILENO, FIONREAD, &unread) == 0 && unread > 0; waits++) {
        if (waits == 20000) return;
        usleep(100);
    }
    waits = 0;
}

// The length of the text without an incomplete character at its end.
static size_t complete_length(const unsigned char *text, size_t length) {
    for (size_t tail = 1; tail <= 3 && tail <= length; tail++) {
        unsigned char byte = text[length - tail];
        if (byte >= 0xc0) return tail < (byte >= 0xf0 ? 4u : byte >= 0xe0 ? 3u : 2u) ? length - tail : length;
        if (byte < 0x80) break;
    }
    return length;
}

static bool write_chunk(const unsigned char *text, size_t length) {
    unsigned char bits = 0;
    for (size_t index = 0; index < length; index++) bits |= text[index];
    if (bits >= 0x80) wait_for_empty_pipe();
    for (size_t written = 0; written < length;) {
        ssize_t count = write(STDOUT_FILENO, text + written, length - written);
        if (count < 0 && errno != EINTR) return false;
        if (count > 0) written += (size_t)count;
    }
    return true;
}

static ssize_t write_paced(void *cookie, const char *bytes, size_t count) {
    static unsigned char chunk[4000];
    static size_t held;
    (void)cookie;
    for (size_t taken = 0; taken < count;) {
        size_t more = count - taken < sizeof chunk - held ? count - taken : sizeof chunk - held;
        memcpy(chunk + held, bytes + taken, more);
        taken += more;
        size_t length = complete_length(chunk, held + more);
        if (!write_chunk(chunk, length)) return 0;
        held = held + more - length;
        memmove(chunk, chunk + length, held);
    }
    return (ssize_t)count;
}

void quorum_pace_output(void) {
    FILE *stream = fopencookie(NULL, "w", (cookie_io_functions_t){.write = write_paced});
    fflush(stdout);
    if (stream != NULL) stdout = stream;
}

#else

void quorum_pace_output(void) {}

#endif
