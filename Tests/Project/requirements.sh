#!/usr/bin/env bash
# requirements.sh AUDIT: labs requirements finds nothing wrong, finds each mistake that is planted, and the profiles
# select the tests that they should. AUDIT is the LAB_AUDIT file of a run of the reference, whose build must be there.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
work=$PWD/.build/requirements
graders=$PWD/.build/reference/debug/QuorumPackageTests.xctest
check=("$PWD/.build/reference/debug/labs" requirements --graders "$graders")
rm -rf "$work"
mkdir -p "$work/kit"

expect 0 "slips can cost" "${check[@]}" --audit "$1"
cat "$work/output"

git archive "$(snapshot)" | tar -xf - -C "$work/kit"
sed -i '1s/[0-9]*$/99/' "$work/kit/Tests/Project/Profiles/strict-1.txt"
# shellcheck disable=SC2016 # The backticks are Markdown.
sed -i 's/^| `testReElection` | 8 /| `testReElection` | 9 /; /^| `testBackup` |/d' "$work/kit/Sources/Lab2Raft/HANDOUT.md"
echo '// LabFailure(.unheardOf, message: "")' >>"$work/kit/Tests/Lab2Raft/2A/ElectionTests.swift"
sed 's/"bound":"30 RPCs"/"bound":"31 RPCs"/' "$1" >"$work/audit"
expect 1 "the profile strict 1 differs" "${check[@]}" --audit "$work/audit" --kit "$work/kit"
for text in "Lab2Raft/HANDOUT.md is out of date" "has no row for Lab2BTests.ReplicationTests/testBackup" \
    "has the kind unheardOf" "testCount enforces 31 RPCs" "states 30, which no test enforces"; do
    holds "it says: $text" grep -qF -- "$text" "$work/output"
done

tests() { "$graders" --list-tests | grep "^$1" | paste -s -d ,; }
export LAB_SEEDS=1
LAB_PROFILE=strict expect 0 "Lab2A: 94 of 94 points, 22 of 22 tests" "$graders" "$(tests Lab2ATests)"
LAB_PROFILE=mit expect 0 "Lab2A: 25 of 25 points, 3 of 3 tests" "$graders" "$(tests Lab2ATests)"
holds "the score names its profile" grep -qF "(profile mit 1)" "$work/output"
LAB_PROFILE=mit expect 0 "Lab2A: 0 of 0 points, 1 of 1 test" "$graders" "$(tests 'Lab2A.*testAVoteComesLate')"
LAB_PROFILE=mit expect 2 "the profile mit 1 has none of these tests" "$graders" "$(tests Lab6ATests)"
