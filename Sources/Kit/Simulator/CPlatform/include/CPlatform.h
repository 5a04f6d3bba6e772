#ifndef C_PLATFORM_H
#define C_PLATFORM_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

/// Whether this program uses the portable path, which needs no /proc, ELF or .preinit_array. That is so on every system
/// but Linux, and on Linux if it was built with LAB_PORTABLE=1.
bool quorum_is_portable(void);

/// The path of this program, to be freed; NULL if it is not known.
/// - Parameter name: the program's first argument.
char *_Nullable quorum_copy_program_path(const char *_Nonnull name);

/// When the parent process started, in the system's own unit; 0 if that is not known.
unsigned long long quorum_parent_start_time(void);

/// Makes the calling thread the one that the next two functions describe. Any thread may call those.
void quorum_watch_this_thread(void);

/// The processor time that the watched thread has used; 0 if it has ended.
double quorum_watched_thread_seconds(void);

/// 1 if the watched thread is asleep, as on a lock or a timer. 0 if it is running, or is waiting only for a processor
/// or a disk. -1 if that is not known.
int quorum_watched_thread_is_asleep(void);

/// Gives the nanoseconds since the start of a run, or returns false to leave a reading to the system.
typedef bool (*quorum_clock_source)(uint64_t *_Nonnull nanoseconds);

/// Makes every reading of a standard clock on the calling thread ask `source`. NULL ends that.
void quorum_set_clock_source(quorum_clock_source _Nullable source);

/// Whether the clocks show the source's answer. On the portable path, they ask it but show the real time.
bool quorum_has_virtual_clocks(void);

/// Prepares the next two functions, which then allocate no memory. Call it on the thread that runs the tests.
void quorum_prepare_stacks(void);

/// Inside a signal handler, copies the addresses of the interrupted calls, innermost first.
/// - Returns: their number, which is 0 if the system cannot tell.
int quorum_copy_interrupted_stack(uintptr_t *_Nonnull addresses, int capacity);

/// Interrupts the thread that called `quorum_prepare_stacks`, and copies its stack likewise.
/// - Parameter stops: whether the thread stays interrupted for good. A thread that was asleep would wake otherwise.
int quorum_sample_stack(uintptr_t *_Nonnull addresses, int capacity, bool stops);

/// Makes this process end when its parent does, whatever it is doing then. Call it once.
/// - Parameter parent: the ID that the parent has passed on. After its death, `getppid` names another process.
void quorum_exit_with_parent(pid_t parent);

/// Likewise, but by polling. Linux signals a child when the thread that started it ends, so use this if that may not be
/// the main thread, or if a script may be in between.
void quorum_exit_with_ancestor(pid_t ancestor);

/// Makes allocations fail beyond this many bytes, unless a lower limit applies. 0 restores the earlier limit.
void quorum_limit_memory(uint64_t bytes);

/// Ends this process once it has used this much more processor time.
void quorum_limit_processor_time(int milliseconds);

/// Makes `stdout` write so that `swift test` passes on any UTF-8 text. It does nothing without the GNU C library.
void quorum_pace_output(void);

/// Sends standard output and standard error to a terminal, through a process that keeps a status line below them.
/// - Parameter group: the line is drawn only while this process group is in the foreground.
/// - Returns: false if the streams stay as they are.
bool quorum_start_status_line(int terminal, pid_t group);

/// Makes `print` keep its place among the requests below.
void quorum_buffer_output_by_line(void);

enum quorum_status_request {
    /// Replaces the status.
    quorum_status_text = 1,
    /// Sets what to print if the output ends early.
    quorum_status_advice,
    /// Names a text that is left out from now on.
    quorum_status_mute,
    /// Ends a line that is unfinished.
    quorum_status_new_line,
    quorum_status_end,
};

/// Any thread may call this.
/// - Parameter output: a copy of either stream.
void quorum_tell_status_line(int output, enum quorum_status_request kind, const char *_Nonnull text);

/// Removes the line for good, and waits until all output has reached the terminal.
void quorum_end_status_line(int output);

#endif
