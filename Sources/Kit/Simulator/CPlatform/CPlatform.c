// What the graders ask of the operating system. All their uses of /proc are in C, so that LAB_PORTABLE=1 removes them
// without compiling any Swift again.

#define _GNU_SOURCE
#include "CPlatform.h"

#include <limits.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#if defined(__APPLE__)
#include <mach-o/dyld.h>
#include <mach/mach.h>
#elif defined(__linux__) && !defined(QUORUM_PORTABLE)
#define HAS_PROC
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

// MARK: - Processes

#if defined(HAS_PROC)

bool quorum_is_portable(void) { return false; }

char *quorum_copy_program_path(const char *name) {
    (void)name;
    return realpath("/proc/self/exe", NULL);
}

// Reads one field of a stat file. The format applies after the program's name, which may contain spaces.
static bool scan_stat(const char *folder, int id, const char *format, void *field) {
    char text[1024];
    snprintf(text, sizeof text, "%s/%d/stat", folder, id);
    FILE *file = fopen(text, "re");
    if (file == NULL) return false;
    const char *end_of_name = fgets(text, sizeof text, file) == NULL ? NULL : strrchr(text, ')');
    fclose(file);
    return end_of_name != NULL && sscanf(end_of_name + 1, format, field) == 1;
}

unsigned long long quorum_parent_start_time(void) {
    // Field 22 in proc(5); the name is field 2.
    const char *format = "%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%*s%llu";
    unsigned long long time = 0;
    return scan_stat("/proc", getppid(), format, &time) ? time : 0;
}

void quorum_exit_with_parent(pid_t parent) {
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    // No signal comes if the parent has already died.
    if (getppid() != parent) _exit(1);
}

#else

bool quorum_is_portable(void) { return true; }

char *quorum_copy_program_path(const char *name) {
#if defined(__APPLE__)
    char path[PATH_MAX];
    uint32_t size = sizeof path;
    if (_NSGetExecutablePath(path, &size) == 0) return realpath(path, NULL);
#endif
    // A name without a slash was found in PATH, or was made up.
    return strchr(name, '/') == NULL ? NULL : realpath(name, NULL);
}

unsigned long long quorum_parent_start_time(void) { return 0; }

void quorum_exit_with_parent(pid_t parent) { quorum_exit_with_ancestor(parent); }

#endif

static void *wait_for_end_of(void *ancestor) {
    // A process that has died can still be signalled until it is reaped, but it loses its children at once.
    pid_t parent = getppid();
    while (getppid() == parent && kill((pid_t)(intptr_t)ancestor, 0) == 0) usleep(200000);
    _exit(1);
}

void quorum_exit_with_ancestor(pid_t ancestor) {
    pthread_t thread;
    pthread_create(&thread, NULL, wait_for_end_of, (void *)(intptr_t)ancestor);
}

// MARK: - The watched thread

#if defined(__APPLE__)

static _Atomic mach_port_t watched_thread;

void quorum_watch_this_thread(void) { watched_thread = pthread_mach_thread_np(pthread_self()); }

static bool describe_watched_thread(thread_basic_info_data_t *info) {
    mach_msg_type_number_t count = THREAD_BASIC_INFO_COUNT;
    return thread_info(watched_thread, THREAD_BASIC_INFO, (thread_info_t)info, &count) == KERN_SUCCESS;
}

double quorum_watched_thread_seconds(void) {
    thread_basic_info_data_t info;
    if (!describe_watched_thread(&info)) return 0;
    return info.user_time.seconds + info.system_time.seconds
        + (info.user_time.microseconds + info.system_time.microseconds) / 1e6;
}

int quorum_watched_thread_is_asleep(void) {
    thread_basic_info_data_t info;
    return describe_watched_thread(&info) ? info.run_state == TH_STATE_WAITING : -1;
}

#else

static _Atomic clockid_t watched_clock;
#if defined(HAS_PROC)
static _Atomic int watched_thread;
#endif

void quorum_watch_this_thread(void) {
    clockid_t clock;
    if (pthread_getcpuclockid(pthread_self(), &clock) == 0) watched_clock = clock;
#if defined(HAS_PROC)
    watched_thread = (int)syscall(SYS_gettid);
#endif
}

double quorum_watched_thread_seconds(void) {
    struct timespec time;
    return clock_gettime(watched_clock, &time) == 0 ? (double)time.tv_sec + (double)time.tv_nsec / 1e9 : 0;
}

int quorum_watched_thread_is_asleep(void) {
#if defined(HAS_PROC)
    char state;
    if (scan_stat("/proc/self/task", watched_thread, " %c", &state)) return state == 'S';
#endif
    return -1;
}

#endif
