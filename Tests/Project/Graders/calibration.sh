#!/usr/bin/env bash
# calibration.sh [--all SEEDS]: grades the variants of Tests/Project/Calibration, and checks that their points follow
# their harm. By default it takes two seeds, the standard profile and a sample of the variants. --all takes every
# variant, and adds the mit profile with one seed. It also checks that unfinished work earns little.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
seeds=${2:-2}
profiles=standard
if [ "${1:-}" = --all ]; then profiles="standard mit"; fi
work=.build/calibration
rm -rf "$work"
mkdir -p "$work"

# The zoo's scratch path has the kit built already.
LAB_ONLY=Lab2,Lab3 LAB_SOLUTION=Tests/Project/Calibration swift build --build-system native --build-tests \
    --scratch-path "$zoo_scratch" >"$work/build.log" 2>&1 || { grep error: "$work/build.log" && exit 1; }
cp "$zoo_scratch/debug/QuorumPackageTests.xctest" "$work/graders.xctest"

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
while read -r name _ class _; do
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
    echo "$row${first:+, $first}${problem:+; error: $problem}"
    if [ -n "$problem" ]; then wrong=1; fi
done < <(variants)

# summary HABITS PARTS: grades a variant with one seed.
summary() {
    local graders=$work/graders.xctest
    CALIBRATION=$1 LAB_SEEDS=1 LAB_RERUNS=0 LAB_JOBS=1 LAB_COURSE=none \
        "$graders" "$("$graders" --list-tests | grep -E "^($2)" | paste -s -d ,)" 2>&1 |
        awk '/^[^ ]/ { is_score = /^(Details of the score|Score)/ } is_score' || true
}

# earns HABITS PART LEAST MOST TEXT: the part earns between these percentages, and its score contains the text.
earns() {
    local file=$work/${1:-plain}.$2
    summary "$1" "$2" >"$file"
    read -r earned worth < <(points "$file" "$2")
    if ((earned * 100 >= worth * $3 && earned * 100 <= worth * $4)) && grep -qF -- "$5" "$file"; then
        echo "ok: ${1:-the plain solution} earns $earned of $worth points of $2"
    else
        echo "error: ${1:-the plain solution} should earn $3 to $4 % of $2, and be told '$5':"
        cat "$file"
        wrong=1
    fi
}
for part in Lab2A Lab2C Lab3B; do earns "" "$part" 100 100 "profile standard"; done
earns claims-to-lead Lab2A 0 15 "no server sent a request"
earns saves-only-at-start Lab2C 0 15 "no server could restore a term"
earns takes-no-snapshots Lab3B 0 15 "no server took a snapshot"
earns leader-does-not-save Lab2C 0 85 "2C.2 (notDurable)"
earns saves-in-two-calls Lab2C 0 85 "2C.3 (notDurable)"
exit "$wrong"
