#!/usr/bin/env bash
# Every graded test of every published profile still makes the run that it made when the profile was published. The
# solution is the reference of that time, from git's history. Needs the project's build in .build/reference.
set -euo pipefail
cd "$(dirname "$0")/../.."
. Tests/Project/expect.sh
# For each version of the profiles, the commit that has its reference.
frozen=([1]=ebf4bff2 [2]=938ebc70)
for commit in "${frozen[@]}"; do
    if ! git cat-file -e "$commit" 2>/dev/null; then
        echo "skipped: the check of the published profiles needs git's history"
        exit 0
    fi
done
work=.build/profiles
products=$PWD/.build/reference/debug
rm -rf "$work"
# shellcheck disable=SC2119 # It creates no folder.
borrow_build

# These graders name the reference's extended Raft, and SwiftPM does not notice that another solution has none.
forget_graders() { rm -f "$products"/Lab[6-8]?Tests.build/*.o; }

# build COMMIT: builds the graders with that commit's reference.
build() {
    local tree=$work/tree-$1 solution=$work/solution-$1 tracks=Lab reference status=0
    check_out "$1" "$tree"
    (cd "$tree" && copy_reference "../solution-$1")
    for reference in "$tree"/Sources/MIT*/Reference; do
        if [ ! -d "$reference" ]; then continue; fi
        cp -R "$reference" "$solution/$(basename "${reference%/*}")"
        tracks=Lab,MIT
    done
    forget_graders
    (expect 0 "Build complete" env LAB_SOLUTION="$solution" LAB_ONLY=$tracks \
        swift build --build-system native --build-tests --manifest-cache none --scratch-path .build/reference) || status=$?
    forget_graders
    return "$status"
}

# digests NAME-VERSION: runs seed 1 of the profile's tests. The digest of a search covers only its first run, so the
# numbers of calls and bytes stand for the others.
digests() {
    LAB_PROFILE=$1 LAB_SEED=1 LAB_RERUNS=0 LAB_RESULTS=$work/$1.jsonl "$products/QuorumPackageTests.xctest" \
        "$(cut -d ' ' -f 1 "Tests/Project/Profiles/$1.txt" | paste -s -d ,)" >"$work/$1.log" 2>&1 || true
    sed -E 's/^\{"bytes":([0-9]+),.*"digest":"([0-9a-f]+)",.*"passed":([a-z]+),.*"rpcs":([0-9]+),.*"test":"([^"]+)".*/\5 \2 \4 \1 \3/' \
        "$work/$1.jsonl" | LC_ALL=C sort >"$work/$1.digests"
}

mapfile -t profiles < <(basename -s .txt Tests/Project/Profiles/*.txt)
for version in "${!frozen[@]}"; do
    build "${frozen[$version]}"
    for profile in "${profiles[@]}"; do
        if [ "${profile##*-}" = "$version" ]; then digests "$profile" & fi
    done
    wait
done
for profile in "${profiles[@]}"; do
    stored=Tests/Project/Profiles/$profile.digests
    holds "$profile has a frozen reference (add a commit to this script)" test -n "${frozen[${profile##*-}]:-}"
    holds "it has digests (after you publish it, copy $work/$profile.digests there)" test -f "$stored"
    holds "each of its tests has one" test "$(wc -l <"$stored")" -eq "$(wc -l <"${stored%.*}.txt")"
    holds "its runs are as published (make a change only from the open revision on)" diff "$stored" "$work/$profile.digests"
done
