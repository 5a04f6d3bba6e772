#!/usr/bin/env bash
# isolated.sh [SCRATCH [OPTION...]]: servers that have processes of their own take the same steps as in the process of the
# graders, so some runs of the reference have the same digests in both ways. The reference must have been built in SCRATCH
# (.build/reference), with these options of swift build; what is built there for Lab 2A takes its place.
set -eu
cd "$(dirname "$0")/../../.."
export SWIFT_DETERMINISTIC_HASHING=1 LAB_SEEDS=1
scratch=${1:-.build/reference}
options=(--build-system native --scratch-path "$scratch" "${@:2}")
work=.build/isolated-check
# Elections, and servers that crash and come back at any time.
tests=Lab2ATests.ElectionTests/testReElection,Lab2ATests.AdverseElectionTests/testElectionsInChaos
rm -rf "$work"
mkdir -p "$work"

LAB_RESULTS=$work/together.jsonl "$scratch/debug/QuorumPackageTests.xctest" "$tests"
LAB_ONLY=Lab2A LAB_SOLUTION=reference LAB_GUEST=Lab2Raft swift build --product Lab2RaftGuest "${options[@]}"
cp "$scratch/debug/Lab2RaftGuest" "$work/servers"
LAB_ONLY=Lab2A LAB_SOLUTION=isolated swift build --build-tests "${options[@]}"
LAB_SERVERS=$PWD/$work/servers LAB_RESULTS=$work/isolated.jsonl "$scratch/debug/QuorumPackageTests.xctest" "$tests"

# Only real time may differ.
for way in together isolated; do sed 's/,"wallMilliseconds.*//' "$work/$way.jsonl" >"$work/$way"; done
cmp "$work/together" "$work/isolated"
[ "$(grep -c '"passed":true' "$work/isolated")" -eq 2 ]
