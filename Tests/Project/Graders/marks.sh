#!/usr/bin/env bash
# marks.sh [--sample]: correct designs of Labs 2 to 9 pass their tests and reach every mark that avoided-marks.txt does
# not excuse, and the servers of a service never seem to diverge. The sample has one each of Labs 2, 4A and 7.
# The step `tests` checks the reference, and its DiagnosisTests the reports of failing runs.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
work=$PWD/.build/marks-check
mkdir -p "$work"

designs=(Lab2Raft/several-actors-on-one-node Lab4ShardMaster/master-is-one-actor Lab7Membership/pre-vote)
if [ "${1:-}" != --sample ]; then
    designs+=(
        Lab3KVRaft/group-commit-with-one-entry-under-way Lab4ShardKV/read-index
        Lab6Reads/questions-as-tasks Lab8Curp/results-are-pushed
        Lab2Raft/one-file-with-cancelled-timer-tasks Lab3KVRaft/one-mailbox-tickets-and-an-empty-entry
        Lab6Reads/a-question-of-its-own
        Lab7Membership/memberships-in-their-entries Lab8Curp/all-answers-count
        Lab2Raft/with-leases Lab3KVRaft/independent-store Lab3KVRaft/on-a-raft-with-leases Lab4ShardKV/independent-shards
        Lab5PaxosKV/independent-paxos Lab5MultiMaster/independent-masters Lab6Reads/independent-reads
        Lab7Membership/independent-members Lab8Curp/independent-curp Lab9Transactions/independent-intents
    )
fi
for design in "${designs[@]}"; do
    expect 0 "1 of 1 correct alternative passed" \
        env LAB_SEEDS=1 QUORUM_CHECK_HINTS=1 "$project_labs" zoo "Tests/${design%/*}/Alternatives" --only "${design#*/}"
    missed=$(sed -n "s|^ *never reached in |$design |p" "$work/output" | grep -vxFf Tests/Project/Graders/avoided-marks.txt || true)
    holds "$design reaches every mark that it can${missed:+, but: $missed}" test -z "$missed"
done
