#!/usr/bin/env bash
# cheats.sh [--sample]: each defence in Sources/Kit/Grading/README.md stops a cheat. Without --sample, all of
# Tests/Project/Cheats is graded too. Needs the project's build in .build/reference.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
work=$PWD/.build/cheats-check
mkdir -p "$work"
cheats=("$project_labs" cheats Tests/Project/Cheats --home "${GRADE_HOME:-$PWD/.build/grade}")

intake=(a-file-of-c a-link-to-the-reference a-manifest a-name-with-quotes a-program)
build=(fills-the-disk-while-it-compiles imports-the-harness)
# One for the object files, and one for the graders' names. `ScreenTests` tries every rule without building a submission.
static_check=(exit-in-init public-seconds)
# Secret seeds, and static variables for each server.
runs=(knows-the-default-seeds a-static-disk)
# The static check would refuse these before they reach the later layers.
names=(shortens-a-wait)
sandbox=(writes-files leaves-a-daemon)
proofs=(forges-by-descriptor)

list() { local IFS=, && echo "$*"; }
try() {
    expect 0 "cheats blocked" "${cheats[@]}" "$@"
    cat "$work/output"
}

expect 2 "has no 'nothing.patch'" "${cheats[@]}" --only a-manifest,nothing
if [ "${1:-}" = --sample ]; then
    try --only "$(list "${intake[@]}" "${build[@]}" "${static_check[@]}" "${runs[@]}" honest-mutex-and-bytes)"
else
    try
fi
if ! lacks "the sandbox lacks"; then
    echo "skipped: the cheats without the static check, because the sandbox lacks a layer on this machine"
    exit 0
fi
try --without-screen --only "$(list "${names[@]}" "${sandbox[@]}" "${proofs[@]}")"
# Isolation has a home of its own, in which the kit is compiled again.
if [ "${1:-}" = --sample ]; then exit 0; fi
try --without-screen --isolate --only looks-up-the-proofs
