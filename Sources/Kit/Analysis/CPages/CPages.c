// The styles, bodies and scripts of web pages, which stand as files beside the Swift code that makes the pages. SwiftPM
// would embed them as array literals in Swift, and those take its compiler half a minute where a package is built for
// testing; C embeds a file as it is (C23, 6.10.4).

#include "CPages.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

#define TEXT(array) ((struct quorum_text){array, sizeof array})

static const unsigned char run_page_style[] = {
#embed "../RunRecord/Page/page.css"
};
static const unsigned char run_page_body[] = {
#embed "../RunRecord/Page/body.html"
};
// In the order in which one needs the other.
static const unsigned char run_page_script[] = {
#embed "../RunRecord/Page/record.js" suffix(,)
#embed "../RunRecord/Page/scale.js" suffix(,)
#embed "../RunRecord/Page/lanes.js" suffix(,)
#embed "../RunRecord/Page/causes.js" suffix(,)
#embed "../RunRecord/Page/draw.js" suffix(,)
#embed "../RunRecord/Page/labels.js" suffix(,)
#embed "../RunRecord/Page/messages.js" suffix(,)
#embed "../RunRecord/Page/elections.js" suffix(,)
#embed "../RunRecord/Page/controls.js" suffix(,)
#embed "../RunRecord/Page/servers.js" suffix(,)
#embed "../RunRecord/Page/panel.js"
};

struct quorum_text quorum_run_page_style(void) { return TEXT(run_page_style); }
struct quorum_text quorum_run_page_body(void) { return TEXT(run_page_body); }
struct quorum_text quorum_run_page_script(void) { return TEXT(run_page_script); }

static const unsigned char history_page_style[] = {
#embed "../Linearizability/Explanation/Page/page.css"
};
static const unsigned char history_page_controls[] = {
#embed "../Linearizability/Explanation/Page/controls.html"
};
static const unsigned char history_page_script[] = {
#embed "../Linearizability/Explanation/Page/page.js" suffix(,)
#embed "../Linearizability/Explanation/Page/controls.js"
};

struct quorum_text quorum_history_page_style(void) { return TEXT(history_page_style); }
struct quorum_text quorum_history_page_controls(void) { return TEXT(history_page_controls); }
struct quorum_text quorum_history_page_script(void) { return TEXT(history_page_script); }
