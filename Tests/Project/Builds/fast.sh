#!/usr/bin/env bash
# fast.sh [LABS]: the fast build makes the same runs as the ordinary one, keeps a solution's assertions, and is used by
# long jobs. LABS is a value of LAB_ONLY, and names both tracks by default.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=.build/fast-check
only=${1:-Lab,MIT}
pattern="^(${only//,/|})([0-9]|[A-Z]?Tests)"
fast=.build/reference/fast/release/QuorumPackageTests.xctest
export SWIFT_DETERMINISTIC_HASHING=1 LAB_COURSE=none
rm -rf "$work"
mkdir -p "$work"

# run PROGRAM FILE: runs seed 1 of every test of these labs, as the step `tests` does.
run() {
    LAB_SEED=1 LAB_RERUNS=0 LAB_RESULTS=$2 \
        "$1" "$("$1" --list-tests | grep -E "$pattern" | paste -s -d ,)" >"$2.log" 2>&1
}

expect 0 "Build complete" env LAB_SOLUTION=reference LAB_ONLY="$only" swift build --build-system native --build-tests \
    -c release -Xswiftc -enable-testing --scratch-path .build/reference/fast
holds "the reference passes in the fast build" run "$fast" "$work/fast.jsonl"
run "$project_graders" "$work/ordinary.jsonl"
holds "both builds make the same $(wc -l <"$work/fast.jsonl") runs" \
    diff <(digests "$work/ordinary.jsonl" | grep -E "^\"test\":\"${pattern#^}") <(digests "$work/fast.jsonl")

mkdir "$work/asserts"
cp -R Sources/Lab2Raft/Reference "$work/asserts/Lab2Raft"
sed -i 's/^    func startElection() {$/&\n        assert(core.term < 3, "planted")/' "$work/asserts/Lab2Raft/Raft.swift"
has_found_or_ended() { grep -q 'of violation' "$work/explore" || ! kill -0 "$1" 2>/dev/null; }
# explore: starts a long search, and interrupts it when it has found something.
explore() {
    env -C "$work" LAB_SOLUTION="$work/asserts" LAB_ONLY=Lab2A "$PWD/.build/reference/debug/labs" explore Lab2A \
        --minutes 60 >"$work/explore" 2>&1 &
    local pid=$! status=0
    eventually has_found_or_ended "$pid"
    kill -INT "$pid"
    wait "$pid" || status=$?
    cat "$work/explore"
    return "$status"
}
expect 1 "so it uses an optimised build" explore
holds "the ordinary build confirms the failure" grep -q 'failed: crashed' "$work/output"
holds "the builds agree" lacks "different runs"
expect 1 "Assertion failed: planted" env LAB_SEED=1 SWIFT_BACKTRACE=enable=no "$fast" Lab2ATests.ElectionTests/testManyElections

Tests/Project/Builds/mistakes.sh --fast
