#!/usr/bin/env bash
# profiles.sh [--all]: shows how the points and the runs of each published version differ from its table in Profiles.
# The solution is the reference with which the version was published. The profiles of a version make the same runs, so
# only `standard` runs, unless --all is passed. Needs the project's build in .build/reference.
# The newest version first tries today's reference, which needs no build and no history. RESULTS=FILE gives its runs.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
# For each version of the profiles, the commit that has its reference.
frozen=([1]=ebf4bff2 [2]=938ebc70 [3]=39460070 [4]=7be53759)
work=.build/profiles
graders=$PWD/.build/reference/debug/QuorumPackageTests.xctest
profiles=(standard)
if [ "${1:-}" = --all ]; then profiles+=(mit strict); fi
export SWIFT_DETERMINISTIC_HASHING=1 LAB_COURSE=none
rm -rf "$work"
# shellcheck disable=SC2119 # It creates no folder.
borrow_build
project=$work/saved/QuorumPackageTests.xctest
LAB_SURVEY=$work/survey.jsonl "$project" "$("$project" --list-tests | grep -E '^(Lab|MIT)[0-9]' | paste -s -d ,)" >/dev/null

# run PROGRAM VERSION PARTS: runs seed 1 of the version's tests whose names match PARTS, in two processes.
run() {
    local profile share
    for profile in "${profiles[@]}"; do
        for share in 1 2; do
            LAB_PROFILE="$profile $2" LAB_SEED=1 LAB_RERUNS=0 LAB_RESULTS=$work/$2-$profile-$share.jsonl "$1" "$(
                points "$2" | grep -E "^($3)" | cut -d ' ' -f 1 | sed -n "$share~2p" | paste -s -d ,
            )" >>"$work/$2.log" 2>&1 &
        done
        wait
    done
}

# build SOLUTION LABS
build() {
    expect 0 "Build complete" env LAB_SOLUTION="$1" LAB_ONLY="$2" \
        swift build --build-system native --build-tests --manifest-cache none --scratch-path .build/reference
}

# run_frozen VERSION: a folder holds one Raft, whereas the reference has a plain and an extended one. Version 1 was
# recorded with the extended Raft in all labs, and later versions as LAB_SOLUTION=reference builds them.
run_frozen() {
    local tree=$work/tree-$1 solution=$work/solution-$1 labs=Lab2,Lab3,Lab4,Lab5,MIT reference
    check_out "${frozen[$1]}" "$tree"
    (cd "$tree" && copy_reference "../solution-$1")
    if [ "$1" = 1 ]; then
        build "$solution" Lab2,Lab3,Lab4,Lab5,Lab6,Lab7,Lab8
        run "$graders" 1 Lab
        return
    fi
    build "$solution" Lab6,Lab7,Lab8
    run "$graders" "$1" 'Lab[6-8]'
    for reference in "$tree"/Sources/{Lab2Raft,MIT*}/Reference; do
        rm -rf "${solution:?}/$(basename "${reference%/*}")"
        cp -R "$reference" "$solution/$(basename "${reference%/*}")"
    done
    if [ -d "$solution/Lab9Transactions" ]; then labs+=,Lab9; fi
    build "$solution" "$labs"
    run "$graders" "$1" 'Lab[2-59]|MIT'
}

# points VERSION: prints each graded test with its points in mit, standard and strict.
points() {
    awk -v version="$1" '
        function points(name, key) {
            key = "\"" name " " version "\":"
            return match($0, key "[0-9]+") ? substr($0, RSTART + length(key), RLENGTH - length(key)) : "-"
        }
        /"(mit|standard|strict)[ 0-9]*":[1-9]/ && points("standard") != "-" && match($0, /"test":"[^"]+/) {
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
            for (i = 2; i <= 7; i++) if ($i "" != was[i] "") { print $1 ": " titles[i] " was " was[i] ", now " $i; found = 1 }
            seen[$1] = 1
        }
        END {
            for (test in stored) if (!(test in seen)) { print test ": it is gone, or gave no result"; found = 1 }
            exit found
        }' "$1" "$2" | LC_ALL=C sort
}

# tabulate VERSION: writes the table of the runs that were made.
tabulate() {
    head -n 1 "Tests/Project/Profiles/version-$1.txt" >"$work/version-$1.txt"
    LC_ALL=C join <(points "$1") <(runs "$1") >>"$work/version-$1.txt"
}

run_todays() {
    if [ "${#profiles[@]}" = 1 ] && grep -qsF "\"profile\":\"standard $1\"" "${RESULTS:-}"; then
        cp "$RESULTS" "$work/$1-standard.jsonl"
    else
        run "$project" "$1" .
    fi
}

status=0
for stored in Tests/Project/Profiles/version-*.txt; do
    version=${stored//[!0-9]/}
    new=$work/version-$version.txt
    holds "version $version has a frozen reference (add a commit to this script)" test -n "${frozen[$version]:-}"
    if [ "$version" = "${#frozen[@]}" ]; then
        run_todays "$version"
        tabulate "$version"
    fi
    if ! cmp -s "$stored" "$new" && git cat-file -e "${frozen[$version]}" 2>/dev/null; then
        rm -f "$work/$version"-*.jsonl
        forget_extended_raft
        run_frozen "$version"
        tabulate "$version"
    elif [ ! -e "$new" ]; then
        echo "skipped: the check of version $version needs git's history"
        continue
    fi
    if differences "$stored" "$new"; then
        echo "ok: the $(($(wc -l <"$new") - 1)) tests of version $version have their published points and runs"
    else
        echo "error: version $version differs from $stored. Make such a change only from the open revision on." \
            "If you are publishing this version, copy $new there."
        status=1
    fi
done
exit "$status"
