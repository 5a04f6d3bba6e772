#!/usr/bin/env bash
# The search finds bugs that no script was written for, and labs explore reports one.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/search-check
labs=$project_labs
cases=$PWD/../shared/cases/bugs
rm -rf "$work"
mkdir -p "$work/cases"

expect 0 "1 of 1 bug killed" "$labs" zoo Tests/Lab2Raft/BugsInOtherDesigns --only timers-longer-log-wins --quick --afresh
graders=$zoo_scratch/debug/QuorumPackageTests.xctest
(
    cd "$work"
    run=.labs/explore/testSearchReplication-votedForOutdated.json
    # Half of the time is for shrinking, which needs a few seconds on a slow machine.
    expect 1 "labs replay $run" within_runs 1000 "$labs" explore Lab2B --minutes 0.2 --graders "$graders"
    holds "it prints the report" grep -q '^  Requirement: 2B' "$work/output"
    holds "the run is shrunk" grep -q 'shrunk from' "$work/output"
    expect 1 "timeline.html" "$labs" replay "$run" --graders "$graders" --html timeline.html
    expect 1 "still fail: votedForOutdated" "$labs" explore Lab2B --minutes 0.01 --graders "$graders"
    expect 0 "no violation" "$labs" explore Lab2B --minutes 0.01 --graders "$project_graders"
)

# Each transcript of the debugging guide is what its command prints. A line with "…" marks an omission.
expect 0 "1 of 1 unsafe bug did harm" "$labs" zoo Tests/Lab2Raft/Bugs --only no-election-restriction --quick --harm --afresh
while IFS= read -r line <&3; do
    if [[ $line == '$ swift run labs '* ]]; then
        read -ra words <<<"${line#'$ swift run labs '}"
        rest=$(COLUMNS=110 env -C "$work" "$labs" "${words[@]}" --graders "$graders" || true)
    elif [[ $line != '```'* && $line != *…* ]]; then
        [[ $rest == *"$line"* ]] || { echo "error: labs ${words[*]} does not print: $line" && echo "$rest" && exit 1; }
        rest=${rest#*"$line"}
    fi
done 3< <(sed -n '/^...console$/,/^```/p' Sources/Docs/debugging.md)
holds "the guide's transcripts are real" test "${#words[@]}" -gt 0

expect 0 "shrunk.json" env -C "$work" "$labs" shrink testFailAgree --seed 0x1 --to shrunk.json --graders "$graders"
holds "labs shrink marks the step that breaks the invariant" grep -q '^  > .*RequestVote' "$work/output"

# catches NAME TEST: a graded test catches a bug from a public report with the default ten seeds.
catches() {
    sed "1a Expect: $2" "$cases/$1.patch" >"$work/cases/$1.patch"
    expect 0 "1 of 1 bug killed" "$labs" zoo "$work/cases" --only "$1" --quick
}
if [ -d "$cases" ]; then
    catches refusal-tells-last-terms-vote Lab2CTests.SearchTests/testSearchPersistence
    catches lease-returns-when-a-transfer-is-given-up Lab6BTests.LeaseTests/testALeaseDoesNotComeBack
else
    echo "skipped: needs ../shared"
fi
