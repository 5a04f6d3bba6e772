# shellcheck shell=bash disable=SC2154 # run.sh sets the variables.
# Runs the XCTest cases of the project's build on all cores, for run.sh.

# deal KIND COUNT: deals its input's lines into COUNT batches, and prints each batch's name and its filter.
deal() {
    awk -v kind="$1" -v count="$2" '
        { number = (NR - 1) % count; batch[number] = batch[number] (NR > count ? "," : "") $0 }
        END { for (number = 0; number in batch; number++) print kind "-" number, batch[number] }'
}

# run_batch NAME FILTER
run_batch() {
    if [[ $1 == graders-* ]]; then
        export LAB_SEEDS=1 LAB_JOBS=1 LAB_AUDIT=$work/audit-$1.jsonl LAB_RESULTS=$work/results-$1.jsonl
        export QUORUM_RUNS_EXTRA_TESTS=1
    fi
    "$graders" "$2" >"$work/$1.log" 2>&1 || { echo "error: a batch of tests ended with status $?. Its log is $work/$1.log" && return 1; }
}

# xctest LEFT_OUT: runs the graders with one seed, and the other tests except for the classes that match LEFT_OUT.
# A process that ends makes room for the next batch, so the cores share the real cost without a table of times.
xctest() {
    local cores status=0 graded='^(Lab|MIT)[0-9]'
    cores=$(nproc)
    "$graders" --list-tests | grep / | grep -vE "^($1)/" >"$work/tests"
    {
        # A class stays together, because its tests may share files. That makes these batches uneven, so they go first.
        grep -vE "$graded" "$work/tests" | cut -d / -f 1 | sort -u | deal units $((8 * cores))
        grep -E "$graded" "$work/tests" | deal graders $((8 * cores))
    } >"$work/batches"
    # There is one process to spare, because some tests mostly wait.
    work=$work graders=$graders xargs -P $((cores + 1)) -L 1 \
        bash -c "$(declare -f run_batch); run_batch \"\$@\"" - <"$work/batches" || status=$?
    cat "$work"/*.log
    [ "$status" -eq 0 ]
    holds "every listed test has passed or skipped itself" diff <(sed 's|^[^.]*\.||; s|/|.|' "$work/tests" | sort) \
        <(sed -nE "s/.*Test Case '(.*)' (passed|skipped) \(.*/\1/p" "$work"/*.log | sort)
    holds "the reference gets no warning" test -z "$(grep '^Warnings, ' "$work"/graders-*.log)"
    holds "it reaches every mark" test -z "$(grep 'no run reached' "$work"/graders-*.log)"
}
