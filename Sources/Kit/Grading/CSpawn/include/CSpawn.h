#ifndef C_SPAWN_H
#define C_SPAWN_H

#include <stdbool.h>
#include <sys/types.h>

/// Starts a program in a session of its own, with default signals and with just the descriptors that it is given.
/// - Parameters:
///   - pid: where its number goes.
///   - descriptors: what it finds open as 0, 1 and so on; each must be larger than their count.
///   - count: how many.
///   - directory: where it runs.
///   - words: the program, looked for in PATH, and its arguments; the last is NULL.
///   - variables: its environment; the last is NULL.
/// - Returns: 0, or the number of an error.
int quorum_spawn(pid_t *_Nonnull pid, const int *_Nonnull descriptors, int count, const char *_Nonnull directory,
                 char *_Nullable const *_Nonnull words, char *_Nullable const *_Nonnull variables);

/// `Confinement`, in KitSupport, describes the members.
struct quorum_confinement {
    const char *_Nonnull root;
    const char *_Nonnull directory;
    uid_t user;
    int landlock_version;
    /// The last is NULL.
    char *_Nullable const *_Nonnull readable;
    bool is_build;
    /// Set for the kit's own code that makes copies of itself. Each copy must install the filter of a run.
    bool is_launcher;
};

/// Starts a submitted program in this session, without privileges, and with few system calls. A build gets a session of
/// its own, and most system calls.
/// - Parameters:
///   - descriptors: three, as for `quorum_spawn`.
///   - words: the program's path, and its arguments.
/// - Returns: 0, or the number of an error.
int quorum_spawn_confined(pid_t *_Nonnull pid, const int *_Nonnull descriptors,
                          const struct quorum_confinement *_Nonnull confinement, char *_Nullable const *_Nonnull words,
                          char *_Nullable const *_Nonnull variables);

/// What a launcher needs to make a confined copy of itself.
struct quorum_copying {
    /// The system call and its first argument, which make the copy a child of the launcher's parent.
    long call, flags;
    /// The filter has `blank` in the place of the copy's process ID.
    unsigned filter_size, blank;
};

#define QUORUM_LONGEST_FILTER 2048

/// - Parameters:
///   - filter: gets the seccomp filter of a submitted program, of up to `QUORUM_LONGEST_FILTER` bytes.
///   - sockets: gets a connected pair, which keeps messages apart.
/// - Returns: 0 if this system has all that.
int quorum_prepare_copying(struct quorum_copying *_Nonnull copying, void *_Nonnull filter, int *_Nonnull sockets);

/// The version of Landlock's interface; 0 if the kernel lacks Landlock, or a container forbids it.
int quorum_landlock_version(void);

/// Landlock keeps signals within the confined processes from this version on.
#define LANDLOCK_VERSION_FOR_SIGNALS 6

// The steps of `quorum_spawn_confined`. Each needs PR_SET_NO_NEW_PRIVS, is safe after vfork, and returns 0 if it works.
int quorum_restrict_files(const struct quorum_confinement *_Nonnull confinement);
int quorum_restrict_run(void);
int quorum_restrict_build(void);
int quorum_forbid_signals(void);

/// Sends a number over a socket, and with it a descriptor.
/// - Parameter descriptor: it stays open here; -1 for none.
/// - Returns: 0, or -1 if nobody listens.
int quorum_send_descriptor(int socket, int number, int descriptor);

/// From now on no other process of this user may look into this one, or at what it has open.
void quorum_hide_memory(void);

/// Whether setfacl has given further users or groups access to a file.
int quorum_has_access_list(const char *_Nonnull path);

#endif
