#ifndef C_ELECTIVES_H
#define C_ELECTIVES_H

/// The labs whose lab.json says "isElective", separated by commas.
const char *quorum_elective_labs(void);

#endif
