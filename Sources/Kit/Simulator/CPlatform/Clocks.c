// Puts the simulator between a run's code and the system's clocks. A program's own definition of a function takes the
// place of a library's, and this file's definitions pass every call from outside a run on to the library.

#define _GNU_SOURCE
#include "CPlatform.h"

#include <dlfcn.h>
#include <stddef.h>

static _Thread_local quorum_clock_source source;

void quorum_set_clock_source(quorum_clock_source new_source) { source = new_source; }

#if defined(__linux__) && !defined(QUORUM_PORTABLE)

// On Linux, the libraries' own calls come here too, so three functions cover all clocks of Swift and Foundation.

#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

// What the clocks show when a run begins, in seconds. The date is 1 January 2025. Dispatch reserves an uptime of 0.
enum { first_date = 1735689600, first_uptime = 1 };

static int (*system_clock_gettime)(clockid_t, struct timespec *);

// A clock can be read in a signal handler or in an allocator, where dlsym is not safe.
__attribute__((constructor)) static void find_system_clock(void) {
    system_clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
}

bool quorum_has_virtual_clocks(void) { return true; }

// Returns 0 for a clock that stays real, such as one of processor time.
static time_t start_of(clockid_t clock) {
    switch (clock) {
    case CLOCK_REALTIME:
    case CLOCK_REALTIME_COARSE:
    case CLOCK_TAI: return first_date;
    case CLOCK_MONOTONIC:
    case CLOCK_MONOTONIC_COARSE:
    case CLOCK_MONOTONIC_RAW:
    case CLOCK_BOOTTIME: return first_uptime;
    default: return 0;
    }
}

int clock_gettime(clockid_t clock, struct timespec *result) {
    uint64_t nanoseconds;
    if (source != NULL && start_of(clock) != 0 && source(&nanoseconds)) {
        result->tv_sec = start_of(clock) + (time_t)(nanoseconds / 1000000000);
        result->tv_nsec = (long)(nanoseconds % 1000000000);
        return 0;
    }
    if (system_clock_gettime != NULL) return system_clock_gettime(clock, result);
    return (int)syscall(SYS_clock_gettime, clock, result);
}

int gettimeofday(struct timeval *restrict result, void *restrict zone) {
    if (zone != NULL) *(struct timezone *)zone = (struct timezone){0};
    struct timespec now;
    if (clock_gettime(CLOCK_REALTIME, &now) != 0) return -1;
    *result = (struct timeval){now.tv_sec, now.tv_nsec / 1000};
    return 0;
}

time_t time(time_t *result) {
    struct timespec now;
    if (clock_gettime(CLOCK_REALTIME, &now) != 0) return -1;
    if (result != NULL) *result = now.tv_sec;
    return now.tv_sec;
}

#else

// On macOS, a library's own calls never come here. So these stand in for the Swift functions that the program calls.
// Their results have private layouts, so they only tell the source of the reading, and return the real time.

bool quorum_has_virtual_clocks(void) { return false; }

#if defined(__APPLE__)
#define PREFIX "_"
#define DATE "$s10Foundation4DateV"
#else
#define PREFIX ""
#define DATE "$s20FoundationEssentials4DateV"
#endif

// Calls a C function, and jumps to the address that it returns. Swift passes these functions at most a Double and the
// address of their result, whose registers are kept, and `self`, whose register C keeps.
#if defined(__x86_64__)
#define JUMP_TO_RESULT_OF(function) \
    "push %rax\n sub $16, %rsp\n movsd %xmm0, (%rsp)\n call " PREFIX function "\n" \
    "mov %rax, %r11\n movsd (%rsp), %xmm0\n add $16, %rsp\n pop %rax\n jmp *%r11"
#else
#define JUMP_TO_RESULT_OF(function) \
    "stp x8, x30, [sp, #-32]!\n str d0, [sp, #16]\n bl " PREFIX function "\n" \
    "mov x16, x0\n ldr d0, [sp, #16]\n ldp x8, x30, [sp], #32\n br x16"
#endif

#define NOTICE(name, symbol) \
    __attribute__((used)) static void *notice_##name(void) { \
        static void *_Atomic original; \
        if (original == NULL) original = dlsym(RTLD_NEXT, symbol); \
        uint64_t unused; \
        if (source != NULL) source(&unused); \
        return original; \
    } \
    void name(void) __asm__(PREFIX symbol); \
    __attribute__((naked)) void name(void) { __asm__(JUMP_TO_RESULT_OF("notice_" #name)); }

NOTICE(date_init, DATE "ACycfC")
NOTICE(date_now, DATE "3nowACvgZ")
NOTICE(date_init_since_now, DATE "20timeIntervalSinceNowACSd_tcfC")
NOTICE(date_since_now, DATE "20timeIntervalSinceNowSdvg")
NOTICE(continuous_now, "$ss15ContinuousClockV3nowAB7InstantVvg")
NOTICE(continuous_static_now, "$ss15ContinuousClockV3nowAB7InstantVvgZ")
NOTICE(continuous_instant_now, "$ss15ContinuousClockV7InstantV3nowADvgZ")
NOTICE(suspending_now, "$ss15SuspendingClockV3nowAB7InstantVvg")
NOTICE(suspending_static_now, "$ss15SuspendingClockV3nowAB7InstantVvgZ")
NOTICE(suspending_instant_now, "$ss15SuspendingClockV7InstantV3nowADvgZ")
NOTICE(dispatch_now, "$s8Dispatch0A4TimeV3nowACyFZ")
NOTICE(dispatch_wall_now, "$s8Dispatch0A8WallTimeV3nowACyFZ")

#endif
