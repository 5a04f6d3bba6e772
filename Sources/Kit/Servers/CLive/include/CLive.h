#ifndef C_LIVE_H
#define C_LIVE_H

#include <poll.h>
#include <stdint.h>
#include <sys/types.h>

/// `poll` with a time-out in nanoseconds.
int quorum_poll(struct pollfd *_Nullable descriptors, int count, uint64_t nanoseconds);

/// Has the kernel kill this process when its parent ends, even while this process is paused.
/// - Returns: 0, or -1 if the parent has already ended.
int quorum_end_with_parent(pid_t parent);

#endif
