#!/usr/bin/env bash
# libraries.sh [SEEDS]: real code judges the graders. etcd's Raft must pass, and only the real bugs of Canonical's may be
# violations of safety.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Programs/setup.sh
export LAB_SEEDS=${1:-1}

# failures LIBRARY TESTS: prints the severity and the kind of each failure once.
failures() {
    rm -f results
    LAB_RESULTS=results labs test "$2" --program "./$1" >"$work/$1-$2.log" 2>&1 || true
    holds "$1 has run $2" grep -q '"passed":true' results >&2
    sed -nE '/"passed":false/s/.*"kind":"(\w+)".*"severity":"(\w+)".*/\2 \1/p' results | sort -u
}

if command -v go >/dev/null && [ -d /usr/share/gocode/src/go.etcd.io/etcd/raft ]; then
    "$kit/Sources/Lab2Raft/Libraries/etcd/build.sh" "$folder/etcd"
    { failures etcd Lab2 && failures etcd MIT3D; } >found
    holds "etcd has no failure of safety or liveness" test -z "$(grep -E '^(safety|liveness)' found)"
else
    echo "skipped: golang-go or golang-etcd-server-dev is not installed"
fi

if command -v cc >/dev/null && [ -f /usr/include/raft.h ]; then
    "$kit/Sources/Lab2Raft/Libraries/canonical/build.sh" "$folder/canonical"
    failures canonical Lab2 >found
    holds "Canonical's two bugs are found, and no other" \
        diff <(grep ^safety found) <(printf 'safety %s\n' committedOldTerm committedTooEarly)
else
    echo "skipped: gcc or libraft-dev is not installed"
fi
