#!/usr/bin/env bash
# libraries.sh [SEEDS]: real code judges the graders. etcd's Raft must be safe and live, and the real bugs of
# Canonical's must be reported.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Programs/setup.sh
export LAB_SEEDS=${1:-1}

# failures LIBRARY TESTS: prints the severity and the kind of each failure once.
failures() {
    local log=$work/$1-$2.log
    labs test "$2" --program "./$1" >"$log" 2>&1 || true
    holds "$1 has a score for $2" grep -q '^Score, ' "$log" >&2
    sed -nE '/^Failures, most serious first/,/^$/s/^  (\w+)[^(]*\((\w+)\).*/\1 \2/p' "$log" | sort -u
}

if command -v go >/dev/null && [ -d /usr/share/gocode/src/go.etcd.io/etcd/raft ]; then
    "$kit/Sources/Lab2Raft/Libraries/etcd/build.sh" "$folder/etcd"
    { failures etcd Lab2 && failures etcd MIT3D; } >found
    holds "etcd has no failure of safety or liveness" test -z "$(grep -E '^(safety|liveness)' found)"
else
    echo "skipped: golang-go or golang-etcd-server-dev is not installed"
fi

if command -v gcc >/dev/null && [ -f /usr/include/raft.h ]; then
    "$kit/Sources/Lab2Raft/Libraries/canonical/build.sh" "$folder/canonical"
    failures canonical Lab2 >found
    holds "Canonical's follower commits entries that it has not matched" grep -qx 'safety committedTooEarly' found
    failures canonical testOneLeaderAfterAnother >found
    holds "Canonical's leader commits an older term's entry" grep -qx 'safety committedOldTerm' found
    failures 'canonical --pre-vote' testTheLongestLogIsInAnOlderTerm >found
    holds "with PreVote, its elections deadlock" grep -qx 'liveness noLeader' found
else
    echo "skipped: gcc or libraft-dev is not installed"
fi
