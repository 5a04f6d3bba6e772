#!/bin/sh
# Builds the adapter for canonical/raft, with the library that Debian installs.
set -eu

if [ $# -ne 1 ]; then
    echo "usage: $0 OUTPUT" >&2
    exit 2
fi
if ! command -v gcc >/dev/null || [ ! -f /usr/include/raft.h ]; then
    echo "$0: install the Debian packages gcc and libraft-dev" >&2
    exit 1
fi
# Static linking leaves out the library's own I/O, and with it libuv and every call of rand().
gcc -std=gnu11 -O2 -g -Wall -Wextra -Werror -o "$1" "$(dirname "$0")"/*.c -l:libraft.a
