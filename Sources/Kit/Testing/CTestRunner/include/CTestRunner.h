#ifndef C_TEST_RUNNER_H
#define C_TEST_RUNNER_H

/// Defined in Swift, by `ScoreRelay`. Called when a test runner that `swift test` started exits.
void quorum_test_runner_will_exit(void);

#endif
