#!/usr/bin/env bash
# calibration.sh [--all SEEDS]: grades the variants of Tests/Project/Calibration, and checks that their points follow
# their harm. By default it takes two seeds, the standard profile and a sample of the variants. --all takes every
# variant, and adds the mit profile with one seed. SEEDS also adds strict 2, whose points are compared with those in the
# list if SEEDS is 10. It also checks that a few failing variants still earn what they did in each published version,
# and that unfinished work earns little in version 5.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
seeds=${2:-2}
profiles=standard
if [ "${1:-}" = --all ]; then profiles="standard mit"; fi
if [ -n "${2:-}" ]; then profiles+=" strict-2"; fi
work=.build/calibration
rm -rf "$work"
mkdir -p "$work"

# build NAME SCRATCH CONFIGURATION [OPTION...]: keeps the test program as $work/NAME.xctest.
build() {
    LAB_ONLY=Lab2,Lab3 LAB_SOLUTION=Tests/Project/Calibration swift build --build-system native --build-tests \
        --scratch-path "$2" -c "${@:3}" >"$work/build.log" 2>&1 || { grep error: "$work/build.log" && exit 1; }
    cp "$2/$3/QuorumPackageTests.xctest" "$work/$1.xctest"
}
# The zoo's scratch path has the kit built already.
build graders "$zoo_scratch" debug
# From ten seeds on, the fast build saves more time than its compilation takes.
if ((seeds >= 10)); then build fast "$zoo_scratch/fast" release -Xswiftc -enable-testing; fi

# One variant for each of the rules below, and two of Lab 3.
sample='go-raft|candidate-ignores-leader|never-clears-vote|commits-old-terms|A|go-snapshots|no-duplicate-detection'
variants() {
    local names='[^# ]+'
    if [ "$profiles" = standard ]; then names=$sample; fi
    grep -E "^($names) " Tests/Project/Calibration/variants.txt
}

# grade NAME LAB HABITS PROFILE: keeps the summary in $work/NAME.PROFILE.
# shellcheck disable=SC2317 # xargs calls it.
grade() {
    local graders=$work/graders.xctest seeds=$seeds failures=1
    # Only in the standard profile can the seeds after a failure change the score.
    if [ "$4" = standard ]; then failures=; fi
    if [ "$4" = mit ]; then seeds=1; fi
    # The runs of version 2 depend on the optimiser.
    if [ -e "$work/fast.xctest" ] && [ "$4" != strict-2 ]; then graders=$work/fast.xctest; fi
    CALIBRATION=${3#-} LAB_PROFILE=$4 LAB_SEEDS=$seeds LAB_JOBS=1 LAB_FAILURES=$failures LAB_RESULTS=$work/$1.$4.jsonl \
        SWIFT_BACKTRACE=enable=no "$graders" "$("$graders" --list-tests | grep "^$2" | paste -s -d ,)" 2>&1 |
        sed -nE '/^(Failures, |Warnings, |Score)/,$p' >"$work/$1.$4"
}
export -f grade
export work seeds SWIFT_DETERMINISTIC_HASHING=1
for profile in $profiles; do variants | awk -v profile="$profile" '{ print $1, $2, $4, profile }'; done |
    xargs -P "$(nproc)" -L 1 bash -c 'grade "$@"' grade

# points FILE NAME: prints what was earned and what was possible in that line of the score.
points() { sed -nE "s/^  $2: ([0-9]+) of ([0-9]+) points.*/\1 \2/p" "$1"; }

wrong=0
while read -r name _ class _ recorded; do
    read -r earned worth < <(points "$work/$name.standard" all)
    read -r mit mit_worth < <(points "$work/$name.standard" "MIT's tests")
    first=$(sed -nE '/^Failures, /{n;s/^  ([a-z]+).*/\1/p}' "$work/$name.standard")
    row=$(printf '%-32s %-18s %3d of %d, MIT %3d of %d' "$name" "$class" "$earned" "$worth" "$mit" "$mit_worth")
    problem=
    case $class in
    correct) ((earned == worth)) || problem="it should have all points" ;;
    slip) ((earned * 100 >= worth * 90 && mit == mit_worth)) || problem="it should have 90 % and pass MIT's tests" ;;
    safe-combination) ((earned * 100 >= worth * 80)) || problem="it should have 80 %" ;;
    stalls) [ "$first" = liveness ] || problem="its summary should begin with liveness" ;;
    unsafe*) [ "$first" = safety ] && ((earned * 100 < worth * 90)) || problem="it should be capped as unsafe" ;;
    *) problem="there is no such class" ;;
    esac
    if [ "$profiles" != standard ]; then
        read -r mit mit_worth < <(points "$work/$name.mit" all)
        row+=$(printf ', mit %3d' "$mit")
        if [[ $class =~ ^(correct|slip)$ ]] && ((mit != mit_worth)); then problem="it should have all points in mit"; fi
    fi
    if [[ $profiles == *strict* ]]; then
        read -r strict _ < <(points "$work/$name.strict-2" all)
        row+=$(printf ', strict %3d' "$strict")
        expected=${recorded:-$strict}
        if ((seeds == 10 && strict != expected)); then problem="strict 2 should give it $expected"; fi
    fi
    echo "$row${first:+, $first}${problem:+; error: $problem}"
    if [ -n "$problem" ]; then wrong=1; fi
done < <(variants)

# summary HABITS PARTS PROFILE: grades a variant with one seed.
summary() {
    local graders=$work/graders.xctest
    CALIBRATION=$1 LAB_PROFILE=$3 LAB_SEEDS=1 LAB_RERUNS=0 LAB_JOBS=1 LAB_COURSE=none \
        "$graders" "$("$graders" --list-tests | grep -E "^($2)" | paste -s -d ,)" 2>&1 |
        awk '/^[^ ]/ { is_score = /^(Details of the score|Score)/ } is_score' || true
}

# rescore HABITS PARTS PROFILE: prints its line of Calibration/scores.txt.
# shellcheck disable=SC2317 # xargs calls it.
rescore() {
    echo "$* $(summary "$@" | sed -nE 's/^  Lab2.: ([0-9]+) of [0-9]+ points, ([0-9]+) of.*/\1,\2/p' | paste -s -d ' ')"
}
export -f summary rescore
grep '^[^#]' Tests/Project/Calibration/scores.txt | LC_ALL=C sort >"$work/recorded"
cut -d ' ' -f 1-3 "$work/recorded" | xargs -P "$(nproc)" -L 1 bash -c 'rescore "$@"' rescore | LC_ALL=C sort >"$work/rescored"
if diff "$work/recorded" "$work/rescored"; then
    echo "ok: the published versions give failing solutions their recorded points"
else
    echo "error: a published version scores these variants differently. Make such a change only from the open revision on."
    wrong=1
fi

# version5 HABITS PART LEAST MOST TEXT: the part earns between these percentages, and its score contains the text.
version5() {
    local file=$work/${1:-plain}.$2
    summary "$1" "$2" standard-5 >"$file"
    read -r earned worth < <(points "$file" "$2")
    if ((earned * 100 >= worth * $3 && earned * 100 <= worth * $4)) && grep -qF -- "$5" "$file"; then
        echo "ok: ${1:-the plain solution} earns $earned of $worth points of $2 in version 5"
    else
        echo "error: in version 5, ${1:-the plain solution} should earn $3 to $4 % of $2, and be told '$5':"
        cat "$file"
        wrong=1
    fi
}
for part in Lab2A Lab2C Lab3B; do version5 "" "$part" 100 100 "profile standard 5"; done
version5 claims-to-lead Lab2A 0 15 "no server sent a request"
version5 saves-only-at-start Lab2C 0 15 "no server could restore a term"
version5 takes-no-snapshots Lab3B 0 15 "no server took a snapshot"
version5 leader-does-not-save Lab2C 0 85 "2C.2 (notDurable)"
version5 saves-in-two-calls Lab2C 0 85 "2C.3 (notDurable)"
exit "$wrong"
