#!/usr/bin/env bash
# profiles.sh [--all | --sample | --units]: shows how the points and the runs of each published version differ from its table in
# Profiles. The solution is the reference with which the version was published. The profiles of a version make the same
# runs, so only `standard` runs, unless --all is passed.
# The newest version first tries today's reference, which needs no build and no history.
# With --sample, the older versions try that too, and each runs every fourth test. All points are still compared.
# With --units, only the newest version runs, and only in the labs that the check `units` has built.
set -euo pipefail
cd "$(dirname "$0")/../../.."
. Tests/Project/Runner/expect.sh
# For each version of the profiles, the commit that has its reference.
frozen=([1]=ebf4bff2 [2]=938ebc70 [3]=39460070 [4]=7be53759 [5]=c9bd4cba [6]=29e68bb0)
work=.build/profiles
project=$project_graders scratch=.build/reference tables=(Tests/Project/Profiles/version-*.txt) labs='(Lab|MIT)[0-9]'
if [ "${1:-}" = --units ]; then
    work=.build/digests project=.build/project/units/QuorumPackageTests.xctest scratch=$project_scratch
    tables=("${tables[-1]}") labs=$(grep -oE '\b(Lab|MIT)[0-9][A-Z]?' <<<"${SUBJECTS:?}" | paste -s -d '|')
fi
graders=$work/frozen.xctest
profiles=(standard)
if [ "${1:-}" = --all ]; then profiles+=(mit strict); fi
stride=1
if [ "${1:-}" = --sample ]; then stride=4; fi
export SWIFT_DETERMINISTIC_HASHING=1 LAB_COURSE=none
rm -rf "$work"
mkdir -p "$work"
LAB_SURVEY=$work/survey.jsonl "$project" "$("$project" --list-tests | grep -E "^($labs)" | paste -s -d ,)" >/dev/null

# run PROGRAM VERSION PARTS: runs seed 1 of the tests in $work/pending whose names match PARTS, in two processes.
run() {
    local profile share tests
    for profile in "${profiles[@]}"; do
        for share in 1 2; do
            tests=$(grep -E "^($3)" "$work/pending" | sed -n "$share~2p" | paste -s -d ,)
            if [ -z "$tests" ]; then continue; fi
            LAB_PROFILE="$profile $2" LAB_SEED=1 LAB_RERUNS=0 LAB_RESULTS=$work/$2-$profile-$share.jsonl \
                "$1" "$tests" >>"$work/$2.log" 2>&1 &
        done
        wait
    done
}

# build_and_run SOLUTION VERSION PARTS: builds only the parts that have pending tests.
build_and_run() {
    local parts
    parts=$(sed -nE "/^($3)/s/Tests\..*//p" "$work/pending" | uniq | paste -s -d ,)
    if [ -z "$parts" ]; then return; fi
    expect 0 "Build complete" env LAB_SOLUTION="$1" LAB_ONLY="$parts" Sources/Tools/Scripts/build-aside.sh "$scratch" "$graders"
    run "$graders" "$2" "$3"
}

# run_frozen VERSION: a folder holds one Raft, whereas the reference has a plain and an extended one. Version 1 was
# recorded with the extended Raft in all labs, and later versions as LAB_SOLUTION=reference builds them.
run_frozen() {
    local tree=$work/tree-$1 solution=$work/solution-$1 reference
    check_out "${frozen[$1]}" "$tree"
    (cd "$tree" && copy_reference "../solution-$1")
    if [ "$1" = 1 ]; then
        build_and_run "$solution" 1 Lab
        return
    fi
    build_and_run "$solution" "$1" 'Lab[6-8]'
    for reference in "$tree"/Sources/{Lab2Raft,MIT*}/Reference; do
        rm -rf "${solution:?}/$(basename "${reference%/*}")"
        cp -R "$reference" "$solution/$(basename "${reference%/*}")"
    done
    build_and_run "$solution" "$1" 'Lab[1-59]|MIT'
}

# points VERSION: prints each test with its points in mit, standard and strict. The tables of versions 1 to 5 omit the
# tests of 0 points.
points() {
    awk -v version="$1" '
        function points(name, key) {
            key = "\"" name " " version "\":"
            return match($0, key "[0-9]+") ? substr($0, RSTART + length(key), RLENGTH - length(key)) : "-"
        }
        version < 6 && !/"(mit|standard|strict)[ 0-9]*":[1-9]/ { next }
        points("standard") != "-" && match($0, /"test":"[^"]+/) {
            test = substr($0, RSTART + 8, RLENGTH - 8)
            sub(/\\/, "", test)
            print test, points("mit"), points("standard"), points("strict")
        }' "$work/survey.jsonl" | LC_ALL=C sort
}

# runs VERSION: prints each test with the digest, calls and bytes of seed 1. The digest of a search covers only its
# first run, so the calls and bytes stand for the others.
runs() {
    sed -nE '/"seed":1,/ {
        s/"digest":"[0-9a-f]*"(.*"passed":false)/"digest":"failed"\1/
        s/^\{"bytes":([0-9]+),.*"digest":"([0-9a-z]+)",.*"rpcs":([0-9]+),.*"test":"([^"]+)".*/\4 \2 \3 \1/p
    }' "$work/$1"-*.jsonl | LC_ALL=C sort -u
}

# differences STORED NEW: prints each cell that differs, and fails if there is one.
differences() {
    awk '
        FNR == 1 { split($0, titles); next }
        NR == FNR { stored[$1] = $0; next }
        !($1 in stored) { print $1 ": it is new"; found = 1; next }
        {
            split(stored[$1], was)
            for (i = 2; i <= NF; i++) if ($i "" != was[i] "") { print $1 ": " titles[i] " was " was[i] ", now " $i; found = 1 }
            seen[$1] = 1
        }
        END {
            for (test in stored) if (!(test in seen)) { print test ": it is gone, or gave no result"; found = 1 }
            exit found
        }' "$1" "$2" | LC_ALL=C sort
}

# choose VERSION STRIDE: lists the tests to run in $work/pending, and the others in $work/settled.
choose() {
    points "$1" | cut -d ' ' -f 1 >"$work/tests"
    sed -n "$(($1 % $2 + 1))~$2p" "$work/tests" >"$work/pending"
    LC_ALL=C comm -23 "$work"/{tests,pending} >"$work/settled"
}

# run_todays VERSION: settles the pending tests in which today's reference makes the published run.
run_todays() {
    run "$project" "$1" .
    # A test has several lines if its profiles disagree.
    runs "$1" | awk '{ count[$1]++; line[$1] = $0 } END { for (test in line) if (count[test] == 1) print line[test] }' |
        grep -xFf <(cut -d ' ' -f 1,5- "$stored") >>"$work/settled" || true
    LC_ALL=C join -v 1 "$work/tests" <(LC_ALL=C sort "$work/settled") >"$work/pending"
}

# tabulate VERSION: prints its table. A test outside the sample has only its points.
tabulate() {
    head -n 1 "$stored"
    LC_ALL=C join <(points "$1") <(runs "$1" | LC_ALL=C sort -u - "$work/settled")
}

status=0
for stored in "${tables[@]}"; do
    version=${stored//[!0-9]/}
    new=$work/version-$version.txt
    holds "version $version has a frozen reference in this script's list" test -n "${frozen[$version]:-}"
    is_newest=$((version == ${#frozen[@]}))
    choose "$version" $((is_newest ? 1 : stride))
    sampled=$(wc -l <"$work/pending")
    if ((is_newest || stride > 1)); then run_todays "$version"; fi
    if [ -s "$work/pending" ] && git cat-file -e "${frozen[$version]}" 2>/dev/null; then
        rm -f "$work/$version"-*.jsonl
        run_frozen "$version"
    elif [ -s "$work/pending" ] && ((!is_newest)); then
        echo "skipped: the check of version $version needs git's history"
        continue
    fi
    tabulate "$version" >"$new"
    if differences <(sed -nE "1p; /^($labs)/p" "$stored") "$new" | tee "$work/differences"; then
        echo "ok: version $version has its published points in $(($(wc -l <"$new") - 1)) tests, and runs in $sampled"
    else
        echo "error: version $version differs from $stored in $(sed 's/Tests\..*//' "$work/differences" | uniq | xargs)." \
            "See Sources/Docs/maintaining.md#compatibility." \
            "If you are publishing this version, copy $new there."
        status=1
    fi
done
exit "$status"
