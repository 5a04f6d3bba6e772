// Only C knows whether this is the portable path.

#include "CRunOrder.h"

#include <stddef.h>

const char *quorum_process_folder(void) {
#if defined(QUORUM_PORTABLE)
    return NULL;
#else
    return "/proc";
#endif
}
