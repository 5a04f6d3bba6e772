#ifndef C_GUEST_H
#define C_GUEST_H

// Whatever program this is linked into is a guest program: see CGuest.c.

/// Where the Swift runtime of this program looks for somebody who takes jobs that have no executor. In a program that was
/// linked with its runtime nobody finds that by its name.
void *_Nonnull quorum_global_hook(void);

#endif
