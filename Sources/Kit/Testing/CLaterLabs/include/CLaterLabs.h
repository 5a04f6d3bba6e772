#ifndef C_LATER_LABS_H
#define C_LATER_LABS_H

/// The labs whose lab.json says "isBuiltOnRequest", separated by commas. It is empty in a release.
const char *quorum_later_labs(void);

#endif
