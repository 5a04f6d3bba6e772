#ifndef C_TEST_RUNNER_H
#define C_TEST_RUNNER_H

#include <stdbool.h>

/// Whether `swift test` started this process. Not defined on the portable path.
bool quorum_is_child_of_swift_test(void);

/// Continues in a child process, whose output is dropped if Swift Testing finds no test. Not defined on the portable
/// path.
void quorum_silence_empty_run(void);

/// These two collect the values of `--filter` and `--skip`. Not defined on the portable path.
void quorum_note_filter(const char *pattern);
void quorum_note_skip(const char *pattern);

/// Ends the process with an error if those values select no test. Not defined on the portable path.
void quorum_exit_if_nothing_is_selected(bool runs_swift_testing);

/// Defined in Swift, by `ScoreRelay`. Called when a test runner that `swift test` started exits.
void quorum_test_runner_will_exit(void);

#endif
