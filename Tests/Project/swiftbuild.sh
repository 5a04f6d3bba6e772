#!/usr/bin/env bash
# Lab 2A under the swiftbuild build system: one score, commands that work, the same runs as under the native build
# system, and static variables for each server. Needs the native build of the reference in .build/reference.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
work=.build/swiftbuild-check
solution=$work/solution
options=(--build-system swiftbuild --scratch-path "$work/build")
rm -rf "$solution" "$work"/*.jsonl
copy_reference "$solution"
# Two parts, so that there are two test programs.
export LAB_ONLY=Lab2A,Lab2B LAB_SOLUTION=$solution LAB_SEEDS=2

# The swiftbuild of Swift 6.3 sometimes crashes in its own event loop.
patiently() {
    local status
    for _ in 1 2 3 4; do
        status=0
        "$@" >"$work/try" 2>&1 || status=$?
        if [ "$status" -ne 139 ]; then break; fi
    done
    cat "$work/try"
    return "$status"
}
has_one_score() { [ "$(grep -c '^Score' "$work/output")" -eq 1 ]; }
without_times() { sed 's/,"wallMilliseconds.*//' "$1" | grep '"Lab2ATests' | sort -u; }

LAB_RESULTS=$work/swiftbuild.jsonl expect 0 "  all: " patiently swift test "${options[@]}"
holds "there is one score" has_one_score
holds "the score is at the end" grep -q '^Next' <(tail -n 3 "$work/output")
# This build system passes the linker an option that it then warns about.
holds "it builds without a warning" test -z "$(grep warning: "$work/output" | grep -v -e -rdynamic)"
native=.build/reference/debug/QuorumPackageTests.xctest
LAB_RESULTS=$work/native.jsonl expect 0 "Lab2A: " "$native" "$("$native" --list-tests | grep ^Lab2ATests | paste -s -d ,)"
holds "both build systems make the same runs" \
    cmp <(without_times "$work/native.jsonl") <(without_times "$work/swiftbuild.jsonl")

# Each server finds its own counter at 0, and says so by a trap otherwise.
cat >"$solution/Lab2Raft/Starts.swift" <<'SWIFT'
enum Starts {
    nonisolated(unsafe) static var count = 0
}
SWIFT
sed -i 's/^    public func run() async throws {$/&\n        Starts.count += 1\n        precondition(Starts.count == 1)/' \
    "$solution/Lab2Raft/Raft.swift"
holds "the counter is in the solution" grep -q Starts.count "$solution/Lab2Raft/Raft.swift"
expect 0 "  all: " patiently swift test "${options[@]}" --filter 'testReElection|testBasicAgree'
holds "there is one score with a filter too" has_one_score

sed -i 's/precondition(Starts.count == 1)/if Starts.count == 1 { return }/' "$solution/Lab2Raft/Raft.swift"
expect 1 "failed: noLeader" patiently swift test "${options[@]}" --filter testInitialElection
replay=$(grep -m 1 'LAB_SEED=' "$work/output")
holds "the replay command names the scratch path" grep -qF -- "--scratch-path $work/build" <<<"$replay"
expect 1 "failed: noLeader" patiently env -u LAB_ONLY -u LAB_SOLUTION -u LAB_SEEDS bash -c "$replay"

expect 0 "LEADER" patiently swift run "${options[@]}" labs replay testReElection --graders "$native"

strip -o "$work/stripped.xctest" "$native"
expect 2 "would share their static variables" "$work/stripped.xctest" Lab2ATests.ElectionTests
