#!/usr/bin/env bash
# run.sh [SUITE | STEP]...: runs the project's tests. The last line is a summary.
#   check         the unit tests, and the graders with one seed
#   test          also lint, the command line, a course and compatibility (the default)
#   test-builds   the tests that need further builds
# A step is one of the functions step_NAME below. All but lint need the step `build` to have run.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
. Tests/Project/expect.sh
unset "${!LAB_@}"
logs=$PWD/.build/project-logs
products=$PWD/.build/reference/debug
graders=$products/QuorumPackageTests.xctest
export SWIFT_DETERMINISTIC_HASHING=1 LAB_COURSE=none QUORUM_TOOLS=$products/labs-all
make=(make --no-print-directory)

# Steps always run in this order. The last three replace the project's build with another.
order=(lint build quick tests requirements variables course zoo search marks reports poor toy calibration steps swiftbuild
    package installed serve hidden profiles compatibility docs bench reference isolated)
declare -A suites=(
    [check]="build quick"
    [test]="lint build tests requirements variables course hidden profiles compatibility"
    [test-builds]="build zoo search marks reports poor toy calibration steps swiftbuild package installed serve docs
        bench reference isolated"
)

# --- Steps. Each runs in a subshell that stops at the first error. Those without a function are scripts in this folder.

step_lint() {
    "${make[@]}" lint
    # shellcheck disable=SC2016 # This is the planted mistake.
    echo 'echo $unquoted' >"$work/mistake.sh"
    echo 'const unused = missing;' >"$work/mistake.js"
    if command -v shellcheck; then expect 1 SC2086 Tests/Project/lint.sh "$work/mistake.sh"; fi
    if command -v eslint; then expect 1 no-undef Tests/Project/lint.sh "$work/mistake.js"; fi
}

# Only files that are compiled can warn, so only a fresh build, as in CI, shows all warnings.
step_build() {
    local build=(env LAB_SOLUTION=reference swift build --build-system native --build-tests --scratch-path .build/reference)
    # A mistake in the code fails twice, but a compiler that was killed on a busy machine does not.
    { "${build[@]}" || "${build[@]}"; } 2>&1 | tee "$work/output"
    touch "$work/built"
    holds "it builds without a warning" test -z "$(grep warning: "$work/output" | grep -vF -- --build-system)"
}

# xctest SEEDS LEFT_OUT: runs the graders in two processes and the other tests in two more, except for the classes that
# match LEFT_OUT.
xctest() {
    local share status=0 pids=() pid
    "$graders" --list-tests | grep / >"$work/tests"
    for share in 0 1; do
        LAB_SEEDS=$1 LAB_JOBS=1 LAB_AUDIT=$work/audit-$share.jsonl "$graders" \
            "$(grep '^Lab[0-9]' "$work/tests" | sed -n "$((share + 1))~2p" | paste -s -d ,)" >"$work/graders-$share.log" 2>&1 &
        pids+=($!)
        "$graders" "$(grep -v '^Lab[0-9]' "$work/tests" | cut -d / -f 1 | sort -u | grep -vE "$2" |
            sed -n "$((share + 1))~2p" | paste -s -d ,)" >"$work/units-$share.log" 2>&1 &
        pids+=($!)
    done
    for pid in "${pids[@]}"; do wait "$pid" || status=$?; done
    cat "$work"/*.log
    holds "every test process ends with status 0" test "$status" -eq 0
    holds "over 600 tests have passed" test "$(cat "$work"/*.log | grep -c "^Test Case '.*' passed")" -gt 600
    holds "the reference gets no warning" test -z "$(grep '^Warnings, ' "$work"/graders-*.log)"
    holds "it reaches every mark" test -z "$(grep 'no run reached' "$work"/graders-*.log)"
}
step_quick() { xctest 1 '^CommandLineTests\..*ProcessTests$|\.(Oracle|UniqueToken)Tests$'; }
step_tests() { xctest 2 '^$'; }

# The step `tests` records the bounds that the graders enforce.
step_requirements() {
    cat "$logs"/tests/audit-*.jsonl >"$work/audit.jsonl"
    "$products/labs" requirements --graders "$graders" --audit "$work/audit.jsonl"
}

# Make and the manifest name a lab or a solution that does not exist.
step_variables() {
    local lab
    for lab in Lab9 'Lab2A Lab9' %; do expect 2 "there is no lab '$lab'" "${make[@]}" grade LAB="$lab"; done
    # The second time, SwiftPM has cached the manifest.
    for _ in 1 2; do
        expect 1 "LAB_SOLUTION=nope names no solution" env LAB_SOLUTION=nope swift build --scratch-path "$work/build"
    done
    expect 1 "LAB_ONLY=Lab9 names no lab" env LAB_ONLY=Lab9 swift build --scratch-path "$work/build"
}

# The wording of failure reports changes only together with the files that show it.
step_reports() {
    cp -R Tests/Project/Reports "$work/Reports"
    "$products/labs" zoo Tests/Lab[23]*/Bugs --reports "$work/Reports"
    holds "the reports are as recorded; make reports records them" diff -ru Tests/Project/Reports "$work/Reports"
}

step_poor() { Tests/Project/poor.sh heartbeats-only; }
step_docs() { "${make[@]}" docs; }

step_bench() {
    expect 0 "BENCH_JSON is deprecated" env BENCH_JSON="$work/bench.json" "$products/labs" bench --lab Lab7
    holds "BENCH_JSON names the file of figures" grep -q figures "$work/bench.json"
}

# The README's commands. course.sh runs the first in a release, and the last is this script.
step_reference() {
    local points commands
    # shellcheck disable=SC2016 # The backticks are those of Markdown.
    mapfile -t commands < <(sed -n '/^```sh/,/^```$/{/^```/!{s/ *#.*//;p}}' README.md)
    holds "the README has three commands" test "${#commands[@]}: ${commands[2]}" = "3: make test"
    holds "the first is that of a release" test "${commands[0]}" = "swift test --filter Lab1A"
    read -r points _ < <(worth Lab2)
    expect 0 "all: $points of $points points" env MAKEFLAGS=--no-print-directory SEEDS=1 bash -c "${commands[1]}"
    holds "it prints a short summary" test "$(wc -l <"$work/output")" -le 20
    holds "its log has the rest" grep -qF 'testReElection ' .build/reference.log
}

# --- Running them

passed=0 failed=0 skipped=0

# run STEP: counts the step as one test, and each XCTest case that it ran as another.
run() {
    local work=$logs/$1 log=$logs/$1.log start=$SECONDS status
    rm -rf "$work"
    mkdir -p "$work"
    (
        set -e
        if declare -F "step_$1" >/dev/null; then "step_$1"; else "Tests/Project/$1.sh"; fi
    ) >"$log" 2>&1
    status=$?
    if [ "$1" = tests ] || [ "$1" = quick ]; then
        passed=$((passed + $(grep -c "^Test Case '.*' passed" "$log")))
        failed=$((failed + $(grep -c "^Test Case '.*' failed" "$log")))
        skipped=$((skipped + $(grep -c "^Test Case '.*' skipped" "$log")))
    fi
    if grep '^skipped: ' "$log"; then skipped=$((skipped + 1)); fi
    if [ "$status" -eq 0 ]; then
        passed=$((passed + 1))
        echo "ok: $1 ($((SECONDS - start)) s)"
    else
        failed=$((failed + 1))
        echo "FAILED: $1 ($((SECONDS - start)) s). Its log is $log"
        { grep -iE '(^|[^a-z])error:|no space left' "$log" | head -n 30; tail -n 40 "$log"; } | sed 's/^/    /'
    fi
}

declare -A chosen=()
for name in "${@:-test}"; do
    for step in ${suites[$name]:-$name}; do
        if [[ " ${order[*]} " != *" $step "* ]]; then
            echo "error: there is no suite or step '$name'. Name some of: ${!suites[*]} ${order[*]}" >&2
            exit 2
        fi
        chosen[$step]=1
    done
done
for step in "${order[@]}"; do
    if [ -z "${chosen[$step]:-}" ]; then continue; fi
    run "$step"
    if [ "$step" = build ] && [ ! -e "$logs/build/built" ]; then break; fi
done
echo "$passed passed, $failed failed, $skipped skipped"
[ "$failed" -eq 0 ]
