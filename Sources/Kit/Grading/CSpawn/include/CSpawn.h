#ifndef C_SPAWN_H
#define C_SPAWN_H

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

/// Starts a submitted program in this session, without privileges, and with few system calls.
/// - Parameters:
///   - descriptors: three, as for `quorum_spawn`.
///   - root: its root directory; empty to keep this one.
///   - user: its user and group; 0 to keep these.
///   - words: the program's path, and its arguments.
/// - Returns: 0, or the number of an error.
int quorum_spawn_confined(pid_t *_Nonnull pid, const int *_Nonnull descriptors, const char *_Nonnull root,
                          const char *_Nonnull directory, uid_t user, char *_Nullable const *_Nonnull words,
                          char *_Nullable const *_Nonnull variables);

/// Sends a number over a socket, and with it a descriptor.
/// - Parameter descriptor: it stays open here; -1 for none.
/// - Returns: 0, or -1 if nobody listens.
int quorum_send_descriptor(int socket, int number, int descriptor);

/// From now on no other process of this user may look into this one, or at what it has open.
void quorum_hide_memory(void);

/// Whether setfacl has given further users or groups access to a file.
int quorum_has_access_list(const char *_Nonnull path);

#endif
