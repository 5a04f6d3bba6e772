// `labs test` replaces itself with the test program, so that program must notice if its report was not written.

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static void check_output(void) {
    if (fflush(stdout) == 0 && !ferror(stdout)) return;
    // A reader such as `head` has seen enough.
    if (lseek(STDOUT_FILENO, 0, SEEK_CUR) == -1 && errno == ESPIPE) return;
    fputs("error: the standard output can't be written, so it is incomplete. Check that it is open, and its disk has "
          "space.\n", stderr);
    _exit(2);
}

__attribute__((constructor)) static void watch_output(void) {
    if (getenv("QUORUM_CHECKS_OUTPUT") == NULL) return;
    unsetenv("QUORUM_CHECKS_OUTPUT");
    atexit(check_output);
}
