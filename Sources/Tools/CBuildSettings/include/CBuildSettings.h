#ifndef C_BUILD_SETTINGS_H
#define C_BUILD_SETTINGS_H

/// The value of LAB_SOLUTION when this program was built; empty if it was not set.
const char *quorum_built_solution(void);

#endif
