#!/usr/bin/env bash
# build-aside.sh SCRATCH PROGRAM: builds the tests in SCRATCH, but leaves the test program there as it is. The new
# program is moved to PROGRAM, so that other commands can build while it runs.
set -euo pipefail
linked=$1/debug/QuorumAsidePackageTests.xctest
trap 'rm -f "$linked"' EXIT
QUORUM_ASIDE=1 swift build --build-tests --build-system native --manifest-cache none --scratch-path "$1"
mkdir -p "${2%/*}"
mv "$linked" "$2"
# From now on, a file of that name is another command's.
trap - EXIT
