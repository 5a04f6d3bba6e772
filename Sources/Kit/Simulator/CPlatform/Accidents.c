// What a report needs to find the line at which lab code crashed, spins or ran out of memory.

#define _GNU_SOURCE
#include "CPlatform.h"

#if defined(__linux__) && __has_include(<execinfo.h>)

#include <dlfcn.h>
#include <errno.h>
#include <execinfo.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/time.h>
#include <unistd.h>

enum { most_frames = 1024 };

static pthread_t sampled_thread;
// Where every signal handler returns to. In a stack, it separates the handler's calls from the interrupted ones.
static void *trampoline;
static uintptr_t sample[most_frames];
// Negative while a sample is being taken.
static _Atomic int sample_count;
static _Atomic bool stops_after_sample;

int quorum_copy_interrupted_stack(uintptr_t *addresses, int capacity) {
    static void *frames[most_frames];
    int total = backtrace(frames, most_frames), first = 0, count = 0;
    while (first < total && frames[first++] != trampoline) {}
    // All but the first are return addresses, which can belong to the line after the call.
    for (; first + count < total && count < capacity; count++)
        addresses[count] = (uintptr_t)frames[first + count] - (count > 0);
    return count;
}

static void take_sample(int signal) {
    (void)signal;
    int error = errno;
    bool stops = stops_after_sample;
    trampoline = __builtin_return_address(0);
    sample_count = quorum_copy_interrupted_stack(sample, most_frames);
    while (stops) pause();
    errno = error;
}

void quorum_prepare_stacks(void) {
    // Programs ignore this signal by default, so one that is still pending cannot end a later process.
    struct sigaction action = {.sa_handler = take_sample, .sa_flags = SA_RESTART};
    sigaction(SIGURG, &action, NULL);
    sampled_thread = pthread_self();
    // The first sample loads the unwinder, and finds the trampoline.
    raise(SIGURG);
}

int quorum_sample_stack(uintptr_t *addresses, int capacity, bool stops) {
    if (trampoline == NULL) return 0;
    stops_after_sample = stops;
    sample_count = -1;
    pthread_kill(sampled_thread, SIGURG);
    for (int waits = 0; sample_count < 0 && waits < 20000; waits++) usleep(100);
    int count = sample_count < 0 ? 0 : sample_count < capacity ? sample_count : capacity;
    memcpy(addresses, sample, count * sizeof *sample);
    return count;
}

void quorum_limit_memory(uint64_t bytes) {
    static struct rlimit earlier;
    static bool is_limited;
    if (is_limited) setrlimit(RLIMIT_DATA, &earlier);
    is_limited = false;
    // A sanitizer reserves terabytes.
    if (bytes == 0 || dlsym(RTLD_DEFAULT, "__sanitizer_print_stack_trace") != NULL) return;
    if (getrlimit(RLIMIT_DATA, &earlier) != 0 || earlier.rlim_cur <= bytes) return;
    is_limited = setrlimit(RLIMIT_DATA, &(struct rlimit){bytes, earlier.rlim_max}) == 0;
}

void quorum_limit_processor_time(int milliseconds) {
    signal(SIGPROF, SIG_DFL);
    setitimer(ITIMER_PROF, &(struct itimerval){.it_value = {milliseconds / 1000, milliseconds % 1000 * 1000}}, NULL);
}

#else

void quorum_prepare_stacks(void) {}

int quorum_copy_interrupted_stack(uintptr_t *addresses, int capacity) {
    (void)addresses, (void)capacity;
    return 0;
}

int quorum_sample_stack(uintptr_t *addresses, int capacity, bool stops) {
    (void)addresses, (void)capacity, (void)stops;
    return 0;
}

void quorum_limit_memory(uint64_t bytes) { (void)bytes; }

void quorum_limit_processor_time(int milliseconds) { (void)milliseconds; }

#endif
