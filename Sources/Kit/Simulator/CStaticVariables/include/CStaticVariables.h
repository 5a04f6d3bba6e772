#ifndef C_STATIC_VARIABLES_H
#define C_STATIC_VARIABLES_H

#include <stdbool.h>
#include <stddef.h>

/// Is told of a symbol: what the linker calls it, where it is, and how many bytes it takes.
typedef void (*quorum_symbol_visitor)(void *context, const char *name, void *start, size_t size);

/// Visits what Swift makes of each variable outside of functions and objects, in modules whose names begin with Lab or MIT:
/// the variable itself (`…vp`, `…vpZ` if it is static), the mark that it has got its first value (`…_Wz`), and its setter
/// (`…vs`, `…vsZ`), of which members of objects have some, too.
/// - Returns: whether every table of symbols could be read.
bool quorum_visit_static_variables(quorum_symbol_visitor visit, void *context);

#endif
