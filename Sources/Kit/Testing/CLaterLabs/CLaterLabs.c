// Package.swift reads the labs' files and defines this list, so that a program needs no kit at hand to know it.

#include "CLaterLabs.h"

const char *quorum_later_labs(void) {
    static const unsigned char labs[] = {QUORUM_LATER_LABS};
    return (const char *)labs;
}
