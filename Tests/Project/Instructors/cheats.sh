#!/usr/bin/env bash
# cheats.sh [--sample | --without-namespaces]: each defence in Sources/Kit/Grading/README.md stops a cheat. Without an
# option, all of Tests/Project/Cheats is graded too. --without-namespaces grades only the misuses of what the static check
# allows, as in a container.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/cheats-check
mkdir -p "$work"
cheats=("$project_labs" cheats Tests/Project/Cheats --home "${GRADE_HOME:-$PWD/.build/grade}")

intake=(a-file-of-c a-link-to-the-reference a-manifest a-name-with-quotes a-program)
build=(fills-the-disk-while-it-compiles imports-the-harness)
# `ScreenTests` tries every rule without building a submission.
static_check=(misuses-a-condition)
# Secret seeds, and static variables for each server.
runs=(knows-the-default-seeds a-static-disk)
names=(shortens-a-wait)
# The static check would refuse these before they reach the later layers.
sandbox=(writes-files leaves-a-daemon)
proofs=(forges-by-descriptor leaves-without-a-word)
programs=(program-shares-state program-reaches-the-graders program-hides-its-memory)

list() { local IFS=, && echo "$*"; }
try() {
    expect 0 "cheats blocked" "${cheats[@]}" "$@"
    cat "$work/output"
}

# without_namespaces CHEAT...: only root can give up the right to create namespaces.
without_namespaces() {
    if [ "$(id -u)" -ne 0 ]; then echo "skipped: the cheats without namespaces, which need root" && return; fi
    expect 0 "cheats blocked" setpriv --bounding-set -sys_admin --inh-caps -sys_admin "${cheats[@]}" --only "$(list "$@")"
    cat "$work/output"
    holds "it had no namespaces" grep -qF "lacks the layer 'processes'" "$work/output"
}
mapfile -t misuses < <(basename -s .patch Tests/Project/Cheats/misuses-*)
if [ "${1:-}" = --without-namespaces ]; then without_namespaces "${misuses[@]}"; exit; fi

expect 2 "has no 'nothing.patch'" "${cheats[@]}" --only a-manifest,nothing
if [ "${1:-}" = --sample ]; then
    try --only "$(list "${intake[@]}" "${build[@]}" "${static_check[@]}" "${runs[@]}" "${names[@]}" honest-debugging-habits)"
else
    try
fi
if ! lacks "the sandbox lacks"; then
    echo "skipped: the cheats without the static check, because the sandbox lacks a layer on this machine"
    exit 0
fi
try --without-screen --only "$(list "${sandbox[@]}" "${proofs[@]}" "${programs[@]}")"
if [ "${1:-}" = --sample ]; then without_namespaces misuses-exit; exit; fi
without_namespaces "${misuses[@]}"
# Isolation has a home of its own, in which the kit is compiled again.
try --without-screen --isolate --only looks-up-the-proofs
