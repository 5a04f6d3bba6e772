#!/usr/bin/env bash
# grade-aside.sh SCRATCH FILTER: does what `swift test --filter` does, but leaves the test program in SCRATCH as it is.
# It builds another one there, and runs that from a folder of its own, so that other commands can build meanwhile.
# If descriptor 3 is a terminal, the build writes to it.
set -euo pipefail
scratch=$1 filter=$2 copy=
trap 'rm -rf "$copy"' EXIT

# SwiftPM passes other flags to the compiler on a terminal, so a build into a pipe would start every compiler again.
if [ ! -t 3 ]; then exec 3>&2; fi
# `labs` keeps its copies in the same way, and removes any that are left behind.
"$(dirname "$0")/build-aside.sh" "$scratch" "$scratch/debug/../copy-$$/QuorumPackageTests.xctest" >&3 2>&3
exec 3>&-
copy=$(realpath "$scratch/debug/../copy-$$")
program=$copy/QuorumPackageTests.xctest

all=$(QUORUM_CHECKS_SOLUTION=1 "$program" --list-tests) || {
    status=$?
    if [ "$status" -eq 78 ]; then echo "error: another command has replaced the test program. Run this one again." >&2; fi
    exit "$status"
}
if ! tests=$(grep / <<<"$all" | grep -E "$filter" | paste -s -d ,); then
    echo "error: no test matches $filter." >&2
    exit 1
fi
"$program" "$tests"
