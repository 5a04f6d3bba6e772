#!/usr/bin/env bash
# run.sh [SUITE | STEP]...: runs the project's tests. The last line is a summary.
#   check         the quicker unit tests, and the graders with one seed
#   test          one build, lint, all unit tests, and the graders with one seed (the default)
#   ci            the part of test-builds that guards grades and compatibility, which .ci/run adds to test
#   test-builds   the tests that need further builds, some as samples
#   test-all      everything, with the full sets
# A step is a function step_NAME in small-steps.sh, or else the script NAME.sh. Most need the step `build` to have run.
# With NO_SKIPS=1, a step fails if it skips anything but what needs ../shared or git's history, which a checkout can lack.
set -uo pipefail
cd "$(dirname "$0")/../.." || exit 2
. Tests/Project/expect.sh
. Tests/Project/small-steps.sh
. Tests/Project/summary.sh
. Tests/Project/xctest.sh
unset "${!LAB_@}"
logs=$PWD/.build/project-logs
export SWIFT_DETERMINISTIC_HASHING=1 LAB_COURSE=none
make=(make --no-print-directory)
progress_seconds=15
if [ -n "${CI:-}" ]; then progress_seconds=120; fi

# The stages run one after another. Each has two lanes, which run side by side. Steps that share a scratch path are in
# one lane, so that the kit is compiled once for all of them.
stages=(
    "build | lint drift"
    "quick tests requirements | darwin"
    # From `docs` on, the left lane builds other things in .build/reference. Where it also adds folders to Tests/Hidden,
    # the right one works on snapshots.
    "variables determinism manifest package docs bench isolated portable play puzzles | pack course editor toy rebuilds"
    # The right lane grades in GRADE_HOME.
    "profiles marks calibration fast zoo search poor | installed faulty scores swiftbuild serve"
    # These steps mostly use one core. `cheats` would blame a submission for the processes and mounts of any other step
    # that grades or serves.
    "steps reports hidden compatibility terminal reference | class cheats"
    "shards determinism-all bugs |"
)
read -rd '' -a all <<<"${stages[*]//|/}"
declare -A suites=(
    [check]="build drift quick"
    [test]="build lint drift tests requirements"
    [ci]="build package profiles calibration steps reports terminal reference darwin class cheats hidden compatibility"
    [test-all]=${all[*]/quick/}
)
suites[test-builds]="${suites[ci]} variables manifest determinism docs bench isolated portable play
    puzzles pack course editor toy rebuilds marks fast zoo search poor installed faulty scores swiftbuild serve"

is_full=false
declare -A chosen=()
for name in "${@:-test}"; do
    if [ "$name" = test-all ]; then is_full=true && export FULL_SIZE=1; fi
    for step in ${suites[$name]:-$name}; do
        if [[ " ${all[*]} " != *" $step "* ]]; then
            echo "error: there is no suite or step '$name'. Name some of: ${!suites[*]} ${all[*]}" >&2
            exit 2
        fi
        chosen[$step]=1
    done
done

# The steps of `make test` only run what they have built, so they can share the kit that `swift test` has compiled, and
# work on copies. Other steps build one solution after another and expect to find it in place, so they need a scratch
# path that no other command uses. Once the project is built there, all steps continue that build.
is_aside=true
for step in "${!chosen[@]}"; do
    if [[ " ${suites[test]} ${suites[check]} " != *" $step "* ]]; then is_aside=false; fi
done
# .build/out is swiftbuild's, which shares nothing with the native build system.
if [ -z "${chosen[build]:-}" ] || [ -z "${chosen[tests]:-}${chosen[quick]:-}" ] ||
    [ -e .build/reference/debug/labs-all ] || [ -e .build/out ]; then is_aside=false; fi
products=$PWD/.build/reference/debug
if "$is_aside"; then products=$PWD/.build/project/programs; fi
graders=$products/QuorumPackageTests.xctest

# Outside the checkout, which the sandbox's user may be unable to enter.
temporary=$(mktemp -d) || exit 2
trap 'rm -rf "$temporary"' EXIT
chmod 755 "$temporary"
export GRADE_HOME=${GRADE_HOME:-$temporary/grade}
# Steps that borrow the project's build link its programs again, so the others use copies.
copies=$temporary/programs
export LABS=$copies/labs QUORUM_TOOLS=$copies/labs-all GRADERS=$copies/${graders##*/}
export SWIFT_EXEC_MANIFEST=$PWD/Tests/Project/manifest-compiler.sh MANIFEST_CACHE=$temporary/manifests
mkdir "$copies" "$MANIFEST_CACHE"
# A line for each step, for each XCTest case, and for each test that was skipped.
touch "$temporary"/{steps,cases,skips}

# show_progress STEP: says what the step is doing, until its input ends.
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

# run STEP: counts the step as one test, and each XCTest case that it ran as another.
run() {
    local work=$logs/$1 log=$logs/$1.log start=$SECONDS status report
    rm -rf "$work"
    mkdir -p "$work"
    {
        (
            set -e
            if declare -F "step_$1" >/dev/null; then "step_$1"; else "Tests/Project/$1.sh"; fi
        ) >"$log" 2>&1 </dev/null
        # Keeps the pipe open until now. The status bypasses it, because a read that times out can lose its input.
        exit "$?"
    } | show_progress "$1"
    status=${PIPESTATUS[0]}
    if [[ $1 =~ ^(tests|quick|manifest)$ ]]; then cases "$log" >>"$temporary/cases"; fi
    skips "$log" >>"$temporary/skips"
    if [ -n "${NO_SKIPS:-}" ] && skips "$log" | grep -vE "/shared\b|needs git's history" >/dev/null; then
        echo "error: this step skipped something, and NO_SKIPS is set" >>"$log"
        status=1
    fi
    if [ "$status" -eq 0 ]; then echo passed; else echo "failed $1"; fi >>"$temporary/steps"
    # Printed in one piece, so that the lanes' lines do not mix.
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

# lane STEPS: runs those that were chosen.
lane() {
    local step
    for step in $1; do
        if [ -n "${chosen[$step]:-}" ]; then run "$step"; fi
    done
}

for stage in "${stages[@]}"; do
    # A pipeline, because Ctrl-C would not reach jobs in the background.
    { lane "${stage%|*}" >&3 | lane "${stage#*|}"; } 3>&1
    if [ "$stage" != "${stages[0]}" ]; then continue; fi
    if [ -n "${chosen[build]:-}" ] && [ ! -e "$logs/build/built" ]; then break; fi
    if [ -e "$products/labs-all" ]; then cp "$products"/{labs,labs-all} "$graders" "$copies"; fi
done
count() { cat "$temporary"/{steps,cases} | grep -c "^$1"; }
slowest <"$temporary/cases"
count_skips <"$temporary/skips"
sed -n 's/^failed [0-9.]* /Failed test: /p' "$temporary/cases" | head -n 20
sed -n 's|^failed \(.*\)|Failed step: \1, whose log is .build/project-logs/\1.log|p' "$temporary/steps"
echo "It took $SECONDS s, and skipped $(wc -l <"$temporary/skips")."
echo "$(count passed) passed, $(count failed) failed"
[ "$(count failed)" -eq 0 ]
