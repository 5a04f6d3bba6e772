#!/usr/bin/env bash
# Files that earlier kits wrote still open. They are in Compatibility: never regenerate them. installed.sh grades the
# stored class again.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
stored=$PWD/Tests/Project/Compatibility

# --- A line of results keeps its keys.

keys() { grep -oE '"\w+":' "$1" | sort -u; }
expect 0 Score env LAB_SEED=1 LAB_RESULTS="$work/results.jsonl" "$GRADERS" Lab2ATests.ElectionTests/testInitialElection
holds "a line of results has every stored key" test -z "$(comm -23 <(keys "$stored/results.jsonl") <(keys "$work/results.jsonl"))"

# --- A run record, a run file, kept failures and a class's grades

expect 0 "testInitialElection, seed 0x1, passed" "$LABS" replay "$stored/record.jsonl"
expect 0 run.html "$LABS" replay "$stored/record.jsonl" --html "$work/run.html"
expect 0 "1 of 1 test" env LAB_REPLAY="$stored/run.json" "$GRADERS" Lab2ATests.ElectionTests
mkdir -p "$work/.labs/failures"
cp "$stored"/failures/* "$work/.labs/failures"
expect 0 "1 failure was kept earlier" env -C "$work" "$LABS" soak testInitialElection --seeds 2 --graders "$GRADERS"
expect 0 "no earlier grade of Lab2A changed" "$LABS" merge "$stored/Grades" --to "$work/merged"
holds "the merged table keeps its grades" extends "$work/merged/scores.csv" "$stored/Grades/scores.csv"
