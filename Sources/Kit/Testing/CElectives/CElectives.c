// Package.swift reads the labs' files and defines this list, so that a program needs no kit at hand to know it.

#include "CElectives.h"

const char *quorum_elective_labs(void) {
    static const unsigned char labs[] = {QUORUM_ELECTIVES};
    return (const char *)labs;
}
