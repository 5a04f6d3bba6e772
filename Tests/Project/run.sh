#!/usr/bin/env bash
# run.sh [TIER | CHECK | LAB | MODULE]...: runs checks from the table in README.md, with those that they need. The
# default is the tier `test`. The last line is a summary.
# With NO_SKIPS=1, a check fails if it skips anything but what needs ../shared or git's history, which a checkout can lack.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
. Tests/Project/Runner/summary.sh
. Tests/Project/Runner/table.sh
unset "${!LAB_@}"
logs=$PWD/.build/project-logs
export SWIFT_DETERMINISTIC_HASHING=1 LAB_COURSE=none
# Otherwise git may still be packing a new repository while a check clones it.
export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=gc.autoDetach GIT_CONFIG_VALUE_0=false
progress_seconds=15
if [ -n "${CI:-}" ]; then progress_seconds=120; fi

# Outside the checkout, which the sandbox's user may be unable to enter.
temporary=$(mktemp -d) || exit 2
trap 'rm -rf "$temporary"' EXIT
chmod 755 "$temporary"
# A line for each check that has started or ended, for each XCTest case, and for each test that was skipped.
touch "$temporary"/{started,checks,cases,skips}

IFS=', ' read -ra words <<<"${*:-test}"
for word in "${words[@]}"; do choose_named "${word:-,}"; done
if [ -n "${chosen[units]:-}" ] && ((${#subjects[@]} == 0)); then choose_tiers check; fi
if ((${#chosen[@]} == 0)); then refuse "no check guards ${words[*]}. Run make test."; fi
if ((${#subjects[@]})); then echo "Testing ${subjects[*]}." | fmt; fi
export SUBJECTS=${subjects[*]} COMPANIONS=${companions[*]} SNAPSHOT=$temporary/snapshot
if [ "${words[*]}" = check ]; then export CHANGED=$temporary/changed; fi
# On its own, `make test` leaves its slowest parts to CI, which names a second tier.
export IS_SHORTENED=
if [[ ${words[*]} == test && ${FULL_SIZE:-} != 1 ]]; then
    export IS_SHORTENED=1 CHANGED=$temporary/changed
    changed_files >"$CHANGED"
fi

export GRADE_HOME=${GRADE_HOME:-$temporary/grade}
copies=$temporary/programs
if [ -n "${chosen[build]:-}" ]; then
    export LABS=$copies/labs QUORUM_TOOLS=$copies/labs-all GRADERS=$copies/QuorumPackageTests.xctest
fi
export SWIFT_EXEC_MANIFEST=$PWD/Tests/Project/Runner/manifest-compiler.sh MANIFEST_CACHE=$PWD/.build/project/manifests
mkdir -p "$copies" "$MANIFEST_CACHE"

# show_progress CHECK: says what the check is doing, until its input ends.
show_progress() {
    local doing
    # A timeout has a status above 128.
    while read -r -t "${progress_seconds}"; [ $? -gt 128 ]; do
        if [ -s "$work/tests" ]; then
            doing="$(cat "$work"/*.log 2>/dev/null | grep -acE "Test Case '.*' (passed|failed|skipped) ") of $(wc -l <"$work/tests") tests"
        else
            doing=$(tail -n 1 "$log" | cut -c 1-80)
        fi
        echo "    $1, $((SECONDS - start)) s${doing:+: $doing}"
    done
}

# run CHECK: counts the check as one test, and each XCTest case that it ran as another.
run() {
    local work=$logs/$1 log=$logs/$1.log start=$SECONDS status report
    rm -rf "$work"
    mkdir -p "$work"
    {
        local command=(bash -c "$(command_of "$1")")
        if [[ ${locks[$1]} == *spare* ]]; then command=(Tests/Project/Runner/build.sh borrow "${command[@]}"); fi
        WORK=$work "${command[@]}" >"$log" 2>&1 </dev/null
        # Keeps the pipe open until now. The status bypasses it, because a read that times out can lose its input.
        exit "$?"
    } | show_progress "$1"
    status=${PIPESTATUS[0]}
    if [[ $1 =~ ^(tests|units|manifest)$ ]]; then cases "$log" >>"$temporary/cases"; fi
    skips "$log" >>"$temporary/skips"
    if [ -n "${NO_SKIPS:-}" ] && skips "$log" | grep -vE "/shared\b|needs git's history" >/dev/null; then
        echo "error: this check skipped something, and NO_SKIPS is set" >>"$log"
        status=1
    fi
    if [ "$1:$status" = build:0 ]; then cp .build/project/programs/{labs,labs-all,*.xctest} "$copies"; fi
    if [ "$status" -eq 0 ]; then echo "passed $1"; else echo "failed $1"; fi >>"$temporary/checks"
    # Printed in one piece, so that two checks' lines do not mix.
    report=$(
        if [ "$status" -eq 0 ]; then
            echo "ok: $1 ($((SECONDS - start)) s)"
        else
            echo "FAILED: $1 ($((SECONDS - start)) s). Its log is $log"
            excerpt "$log" | sed 's/^/    /'
        fi
    )
    echo "$report"
}

# claim: prints the first check whose needs have passed and whose locks are free. It fails if no check can start any more.
claim() {
    local name word held='' status=1 started ended
    flock 9
    started=" $(xargs <"$temporary/started") " ended=" $(xargs <"$temporary/checks") "
    for name in $started; do
        if [[ $ended != *" $name "* ]]; then held+=" ${locks[$name]} " && status=0; fi
    done
    for name in "${names[@]}"; do
        if [[ -z ${chosen[$name]:-} || $started == *" $name "* ]] || is_subject "$name"; then continue; fi
        for word in ${needs[$name]}; do [[ $ended == *" passed $word "* ]] || continue 2; done
        for word in ${locks[$name]}; do [[ $held != *" $word "* ]] || continue 2; done
        echo "$name" | tee -a "$temporary/started"
        return
    done
    return "$status"
} 9>"$temporary/lock"

work() {
    local name
    while name=$(claim); do if [ -n "$name" ]; then run "$name"; else sleep 1; fi; done
}

# Two checks run side by side. This is a pipeline, because Ctrl-C would not reach jobs in the background.
{ work >&3 | work; } 3>&1
for name in "${names[@]}"; do
    if [ -z "${chosen[$name]:-}" ] || is_subject "$name" || grep -q " $name\$" "$temporary/checks"; then continue; fi
    echo "Not run: $name, which needs${needs[$name]% }"
    echo failed >>"$temporary/checks"
done
count() { cat "$temporary"/{checks,cases} | grep -c "^$1"; }
if [ -n "${chosen[tests]:-}" ]; then slowest <"$temporary/cases"; fi
count_skips <"$temporary/skips"
if [ -n "${chosen[units]:-}${advised[*]}" ]; then say_what_was_left_out; fi
if [ -n "$IS_SHORTENED" ]; then
    echo "Left to CI: the slowest unit tests, the graders' second runs, and linting the files that you have not changed."
    echo "To run those here: Tests/Project/run.sh lint tests"
fi
sed -n 's/^failed [0-9.]* //p' "$temporary/cases" | head -n 20 | while read -r name; do
    # The test program accepts only the full name.
    { grep -hs "\.${name/./\/}\$" "$logs"/{units,tests}/tests || echo "$name"; } | sed -n '1s/^/Failed test: /p'
done
sed -n 's|^failed \(.*\)|Failed check: \1, whose log is .build/project-logs/\1.log|p' "$temporary/checks"
echo "It took $SECONDS s, and skipped $(wc -l <"$temporary/skips")."
echo "$(count passed) passed, $(count failed) failed"
[ "$(count failed)" -eq 0 ]
