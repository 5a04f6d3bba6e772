#ifndef C_PAGES_H
#define C_PAGES_H

#include <stddef.h>

/// A text in UTF-8 that is a part of the program.
struct quorum_text {
    const unsigned char *bytes;
    size_t count;
};

// The picture of a run: Sources/Kit/Analysis/RunRecord/Page.
struct quorum_text quorum_run_page_style(void);
struct quorum_text quorum_run_page_body(void);
struct quorum_text quorum_run_page_script(void);

// A history and its verdict: Sources/Kit/Analysis/Linearizability/Explanation/Page.
struct quorum_text quorum_history_page_style(void);
struct quorum_text quorum_history_page_controls(void);
struct quorum_text quorum_history_page_script(void);

#endif
