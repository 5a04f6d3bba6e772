#!/usr/bin/env bash
# optimised.sh [LABS]: `swift test -c release` makes the same runs as a debug build, keeps a solution's assertions, and
# hides no mistake. LABS is a value of LAB_ONLY, and names both tracks by default.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=.build/optimised-check
only=${1:-Lab,MIT}
pattern="^(${only//,/|})([0-9]|[A-Z]?Tests)"
scratch=.build/reference/optimised
optimised=$scratch/release/QuorumPackageTests.xctest
export SWIFT_DETERMINISTIC_HASHING=1 LAB_COURSE=none
rm -rf "$work"
mkdir -p "$work"

# build SOLUTION LABS
build() {
    expect 0 "Build complete" env LAB_SOLUTION="$1" LAB_ONLY="$2" swift build --build-system native --build-tests \
        -c release -Xswiftc -enable-testing --scratch-path "$scratch"
}

# run PROGRAM FILE: runs seed 1 of every test of these labs, as the step `tests` does.
run() {
    LAB_SEED=1 LAB_RERUNS=0 LAB_RESULTS=$2 \
        "$1" "$("$1" --list-tests | grep -E "$pattern" | paste -s -d ,)" >"$2.log" 2>&1
}

build reference "$only"
holds "the reference passes in a release build" run "$optimised" "$work/release.jsonl"
run "$project_graders" "$work/debug.jsonl"
holds "both builds make the same $(wc -l <"$work/release.jsonl") runs" \
    diff <(digests "$work/debug.jsonl" | grep -E "^\"test\":\"${pattern#^}") <(digests "$work/release.jsonl")

mkdir "$work/asserts"
cp -R Sources/Lab2Raft/Reference "$work/asserts/Lab2Raft"
sed -i 's/^    func startElection() {$/&\n        assert(core.term < 3, "planted")/' "$work/asserts/Lab2Raft/Raft.swift"
build "$work/asserts" Lab2A
expect 1 "Assertion failed: planted" env LAB_SEED=1 SWIFT_BACKTRACE=enable=no "$optimised" \
    Lab2ATests.ElectionTests/testManyElections

Tests/Project/Builds/mistakes.sh --release
