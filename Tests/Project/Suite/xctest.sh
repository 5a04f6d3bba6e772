#!/usr/bin/env bash
# xctest.sh PROGRAMS [PATTERN]: runs the XCTest cases in that folder's test program on all cores, the graders with one
# seed. A process that ends makes room for the next batch, so the cores share the real cost without a table of times.
# With IS_SHORTENED=1, it leaves out slow-tests.txt, and the second run that shows each seed to repeat.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
export work graders=$PWD/$1/QuorumPackageTests.xctest

# deal KIND COUNT: deals its input's lines into COUNT batches, and prints each batch's name and its filter.
deal() {
    awk -v kind="$1" -v count="$2" '
        { number = (NR - 1) % count; batch[number] = batch[number] (NR > count ? "," : "") $0 }
        END { for (number = 0; number in batch; number++) print kind "-" number, batch[number] }'
}

# classes: prints a filter for each class of unit tests. It names the methods only if some of them are left out.
classes() {
    awk -F / -v graded="$graded" '
        FILENAME == ARGV[1] { is_partial[$1]; next }
        { before = ($1 in filter) ? filter[$1] "," : "" }
        $0 !~ graded { filter[$1] = ($1 in is_partial) ? before $0 : $1 }
        END { for (class in filter) print filter[class] }' "$slow" "$work/tests" | sort
}

# run_batch NAME FILTER
run_batch() {
    if [[ $1 == graders-* ]]; then
        export LAB_SEEDS=1 LAB_RERUNS=$reruns LAB_JOBS=1 LAB_AUDIT=$work/audit-$1.jsonl LAB_RESULTS=$work/results-$1.jsonl
    fi
    "$graders" "$2" >"$work/$1.log" 2>&1 || { echo "error: a batch of tests ended with status $?. Its log is $work/$1.log" && return 1; }
}

cores=$(nproc) status=0 graded='^(Lab|MIT)[0-9]' slow=/dev/null reruns=1
if [ -n "${IS_SHORTENED:-}" ]; then slow=Tests/Project/Suite/slow-tests.txt reruns=0; fi
export reruns
# The check `manifest` runs that class.
"$graders" --list-tests | grep / | grep -E "^(${2:-})" | grep -v '\.ManifestTests/' | grep -vwFf "$slow" >"${work:?}/tests"
{
    # A class stays together, because its tests may share files. That makes these batches uneven, so they go first.
    classes | deal units $((8 * cores))
    sed -nE "/$graded/p" "$work/tests" | deal graders $((8 * cores))
} >"$work/batches"
# There is one process to spare, because some tests mostly wait.
xargs -P $((cores + 1)) -L 1 bash -c "$(declare -f run_batch); run_batch \"\$@\"" - <"$work/batches" || status=$?
cat "$work"/*.log
[ "$status" -eq 0 ]
holds "every listed test has passed or skipped itself" diff <(sed 's|^[^.]*\.||; s|/|.|' "$work/tests" | sort) \
    <(sed -nE "s/.*Test Case '(.*)' (passed|skipped) \(.*/\1/p" "$work"/*.log | sort)
holds "the reference gets no warning" test -z "$(grep -s '^Warnings, ' "$work"/graders-*.log)"
holds "it reaches every mark" test -z "$(grep -s 'no run reached' "$work"/graders-*.log)"
if grep -qE "$graded" "$work/tests"; then Tests/Project/Graders/digests.sh "$graders" "$work"/results-*.jsonl; fi
# The check `requirements` reads the bounds that the graders have enforced.
find "$work" -name 'audit-*' -exec cat {} + >"$work/audit"
