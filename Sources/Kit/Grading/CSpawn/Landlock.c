// Limits the files that a process can use, on a machine without namespaces. Landlock also keeps the process from
// tracing any other, and so from reading its memory or taking its descriptors.

#define _GNU_SOURCE
#include "CSpawn.h"

#if defined(__linux__)

#include <fcntl.h>
#include <stdint.h>
#include <sys/stat.h>
#include <unistd.h>

// From linux/landlock.h, which old systems lack. The calls have the same numbers on all architectures.
enum { CREATE_RULESET = 444, ADD_RULE = 445, RESTRICT_SELF = 446 };
enum { ASK_FOR_VERSION = 1, PATH_BENEATH = 1, SCOPE_SIGNAL = 1 << 1 };
enum {
    EXECUTE = 1 << 0, WRITE_FILE = 1 << 1, READ_FILE = 1 << 2, READ_DIR = 1 << 3,
    RIGHTS_OF_VERSION_1 = (1 << 13) - 1, REFER = 1 << 13, TRUNCATE = 1 << 14,
};
struct ruleset { uint64_t files, network, scopes; };
struct __attribute__((packed)) rule { uint64_t rights; int32_t descriptor; };

int quorum_landlock_version(void) {
    const long version = syscall(CREATE_RULESET, NULL, 0, ASK_FOR_VERSION);
    return version > 0 ? (int)version : 0;
}

/// Grants nothing for a link, whose target may be a secret, or for a path that cannot be opened.
static int allow(int ruleset, const char *path, uint64_t rights) {
    struct rule rule = {rights, open(path, O_PATH | O_NOFOLLOW | O_CLOEXEC)};
    if (rule.descriptor < 0) return 0;
    struct stat status;
    int result = fstat(rule.descriptor, &status);
    if (result == 0 && !S_ISLNK(status.st_mode)) {
        if (!S_ISDIR(status.st_mode)) rule.rights &= EXECUTE | WRITE_FILE | READ_FILE | TRUNCATE;
        result = (int)syscall(ADD_RULE, ruleset, PATH_BENEATH, &rule, 0);
    }
    close(rule.descriptor);
    return result;
}

int quorum_restrict_files(const struct quorum_confinement *confinement) {
    const int version = confinement->landlock_version;
    const struct ruleset all = {
        .files = RIGHTS_OF_VERSION_1 | (version >= 2 ? REFER : 0) | (version >= 3 ? TRUNCATE : 0),
        .scopes = version >= LANDLOCK_VERSION_FOR_SIGNALS ? SCOPE_SIGNAL : 0,
    };
    const uint64_t reading = EXECUTE | READ_FILE | READ_DIR;
    const int ruleset = (int)syscall(CREATE_RULESET, &all, sizeof all, 0);
    if (ruleset < 0) return -1;
    int failed = allow(ruleset, "/dev/null", READ_FILE | WRITE_FILE) || allow(ruleset, "/dev/urandom", READ_FILE) ||
                 allow(ruleset, confinement->directory, confinement->is_build ? all.files : reading);
    for (char *const *path = confinement->readable; *path != NULL && !failed; path++) {
        failed = allow(ruleset, *path, reading);
    }
    failed = failed || syscall(RESTRICT_SELF, ruleset, 0);
    close(ruleset);
    return failed;
}

#else

int quorum_landlock_version(void) { return 0; }

#endif
