#!/usr/bin/env bash
# drift.sh [--write]: the files that Sources/ExtendedRaft shares with Lab 2's reference differ only in the lines of code
# that drift.txt records. A change that is made to both leaves that record as it is. --write updates it.
set -euo pipefail
cd "$(dirname "$0")/../../.."
record=Tests/Project/Suite/drift.txt
export LC_ALL=C

code() { sed -E 's/^ +//; /^(\/\/|$)/d' "$1"; }
differences() {
    local file
    echo "# The code that ExtendedRaft adds to (+) and removes from (-) Lab 2's reference. drift.sh writes this file."
    for file in Sources/Lab2Raft/Reference/*.swift; do
        diff --unchanged-line-format= --old-line-format='- %L' --new-line-format='+ %L' \
            <(code "$file") <(code "${file/Lab2Raft/ExtendedRaft}") | sed "s/^/${file##*/} /" || true
    done
}

if [ "${1:-}" = --write ]; then
    differences >"$record"
elif ! differences | diff "$record" -; then
    echo "error: Lab 2's reference and Sources/ExtendedRaft have drifted apart in the lines above. Make the same change"
    echo "to both. If only Labs 6 to 8 need it, run Tests/Project/Suite/drift.sh --write"
    exit 1
fi
